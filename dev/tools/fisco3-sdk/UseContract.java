import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.fisco.bcos.sdk.v3.BcosSDK;
import org.fisco.bcos.sdk.v3.client.Client;
import org.fisco.bcos.sdk.v3.crypto.keypair.CryptoKeyPair;
import org.fisco.bcos.sdk.v3.model.TransactionReceipt;
import org.fisco.bcos.sdk.v3.transaction.manager.AssembleTransactionProcessor;
import org.fisco.bcos.sdk.v3.transaction.manager.TransactionProcessorFactory;
import org.fisco.bcos.sdk.v3.transaction.model.dto.TransactionResponse;

/**
 * Deploys HelloWorld in the default group with the FISCO BCOS Java SDK 3.x, calls get, set and get, and prints the
 * results as one JSON object. Arguments: path of config.toml, ABI, bytecode, text to set. Exits with status 1 if the SDK
 * throws or a transaction fails.
 */
public final class UseContract {
  public static void main(String[] arguments) {
    int status = 1;
    try {
      Client client = BcosSDK.build(arguments[0]).getClient();
      CryptoKeyPair account = client.getCryptoSuite().getCryptoKeyPair();
      AssembleTransactionProcessor sender = TransactionProcessorFactory.createAssembleTransactionProcessor(client, account);
      String abi = arguments[1];
      String address = receiptOf(sender.deployAndGetResponse(abi, arguments[2], List.of())).getContractAddress();
      Object before = sender.sendCall(account.getAddress(), address, abi, "get", List.of()).getReturnObject().get(0);
      TransactionReceipt set = receiptOf(sender.sendTransactionAndGetResponse(address, abi, "set", List.<Object>of(arguments[3])));
      Object after = sender.sendCall(account.getAddress(), address, abi, "get", List.of()).getReturnObject().get(0);
      System.out.println(new ObjectMapper().writeValueAsString(
          Map.of("address", address, "before", before, "after", after, "blockNumber", set.getBlockNumber())));
      status = 0;
    } catch (Throwable thrown) {
      thrown.printStackTrace();
    }
    // The SDK's threads would keep the process alive.
    System.exit(status);
  }

  private static TransactionReceipt receiptOf(TransactionResponse response) {
    TransactionReceipt receipt = response.getTransactionReceipt();
    if (receipt == null || !receipt.isStatusOK()) {
      throw new IllegalStateException("transaction failed: " + response.getReturnMessage() + " " + receipt);
    }
    return receipt;
  }
}
