import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.fisco.bcos.sdk.abi.ABICodec;
import org.fisco.bcos.sdk.abi.FunctionEncoder;
import org.fisco.bcos.sdk.abi.datatypes.DynamicBytes;
import org.fisco.bcos.sdk.abi.datatypes.Function;
import org.fisco.bcos.sdk.contract.precompiled.consensus.ConsensusPrecompiled;
import org.fisco.bcos.sdk.contract.precompiled.model.PrecompiledAddress;
import org.fisco.bcos.sdk.crypto.CryptoSuite;
import org.fisco.bcos.sdk.model.CryptoType;
import org.fisco.bcos.sdk.transaction.codec.encode.TransactionEncoderService;
import org.fisco.bcos.sdk.transaction.model.po.RawTransaction;
import org.fisco.bcos.sdk.utils.Numeric;

/**
 * Encodes and signs transactions with the FISCO BCOS Java SDK 2.x, without a chain. Reads a JSON list of requests from
 * standard input and prints a JSON list of results. See SignRequest in test/e2e/support/fisco-sdk.ts.
 */
public final class Sign {
  private static final CryptoSuite SUITE = new CryptoSuite(CryptoType.ECDSA_TYPE);

  public static void main(String[] arguments) throws Exception {
    ObjectMapper json = new ObjectMapper();
    List<Object> results = new ArrayList<>();
    for (JsonNode request : json.readTree(System.in)) results.add(sign(request));
    System.out.println(json.writeValueAsString(results));
  }

  private static Map<String, String> sign(JsonNode request) throws Exception {
    String method = request.get("method").asText();
    String value = request.get("values").get(0).asText();
    String to = PrecompiledAddress.CONSENSUS_PRECOMPILED_ADDRESS;
    String input;
    if (method.equals("keccak256Hash")) {
      // The SDK has neither the address nor the ABI of this contract.
      to = "0x0000000000000000000000000000000000005006";
      DynamicBytes bytes = new DynamicBytes(Numeric.hexStringToByteArray(value));
      input = new FunctionEncoder(SUITE).encode(new Function(method, List.of(bytes), List.of()));
    } else {
      input = new ABICodec(SUITE).encodeMethodFromString(ConsensusPrecompiled.ABI, method, List.of(value));
    }
    BigInteger gas = number(request, "gas");
    RawTransaction fields = RawTransaction.createTransaction(number(request, "nonce"), gas, gas,
        number(request, "blockLimit"), to, BigInteger.ZERO, input, number(request, "chainId"), number(request, "groupId"), "");
    var key = SUITE.createKeyPair(request.get("privateKey").asText());
    byte[] data = new TransactionEncoderService(SUITE).encodeAndSignBytes(fields, key);
    return Map.of("input", input, "hash", Numeric.toHexString(SUITE.hash(data)), "data", Numeric.toHexString(data), "from", key.getAddress());
  }

  private static BigInteger number(JsonNode request, String name) {
    return new BigInteger(request.get(name).asText());
  }
}
