import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hyperledger.fabric.shim.ResponseUtils.newErrorResponse;
import static org.hyperledger.fabric.shim.ResponseUtils.newSuccessResponse;

import java.util.List;
import org.hyperledger.fabric.shim.ChaincodeBase;
import org.hyperledger.fabric.shim.ChaincodeStub;
import org.hyperledger.fabric.shim.NettyChaincodeServer;
import org.hyperledger.fabric.metrics.Metrics;
import org.hyperledger.fabric.traces.Traces;

/** Implements mycc's init and query functions on the same data. */
public final class Accounts extends ChaincodeBase {
  /** Takes pairs of account and amount: init A 10 B 20. */
  @Override
  public Response init(ChaincodeStub stub) {
    List<String> args = stub.getParameters();
    if (args.size() % 2 != 0) return newErrorResponse("init takes pairs of account and amount");
    for (int i = 0; i < args.size(); i += 2) stub.putStringState(args.get(i), args.get(i + 1));
    return newSuccessResponse();
  }

  @Override
  public Response invoke(ChaincodeStub stub) {
    return switch (stub.getFunction()) {
      case "init" -> init(stub);
      case "query" -> query(stub, stub.getParameters().get(0));
      default -> newErrorResponse("unknown function " + stub.getFunction() + ": use init or query");
    };
  }

  private Response query(ChaincodeStub stub, String account) {
    String amount = stub.getStringState(account);
    return amount.isEmpty() ? newErrorResponse("no account " + account) : newSuccessResponse(amount.getBytes(UTF_8));
  }

  /** The shim itself reads the environment, as it does for every contract. */
  public static void main(String[] args) throws Exception {
    Accounts accounts = new Accounts();
    accounts.initializeLogging();
    accounts.processEnvironmentOptions();
    accounts.validateOptions();
    Metrics.initialize(accounts.getChaincodeConfig());
    Traces.initialize(accounts.getChaincodeConfig());
    new NettyChaincodeServer(accounts, accounts.getChaincodeServerConfig()).start();
  }
}
