import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.json.Json;
import org.hyperledger.fabric.gateway.Gateway;
import org.hyperledger.fabric.gateway.Identities;

/**
 * Submits transactions with fabric-gateway-java, from the bundle in the working directory.
 * Arguments: discovery|static CHANNEL CHAINCODE ACCOUNT...
 */
public class Submit {
  public static void main(String[] arguments) throws Exception {
    var file = Path.of("connection.json");
    var profile = Json.createReader(new StringReader(Files.readString(file))).readObject();
    var organization = profile.getJsonObject("client").getString("organization");
    var identity = Identities.newX509Identity(
        profile.getJsonObject("organizations").getJsonObject(organization).getString("mspid"),
        Identities.readX509Certificate(Files.readString(Path.of("msp/signcerts/cert.pem"))),
        Identities.readPrivateKey(Files.readString(Path.of("msp/keystore/key.pem"))));
    var builder = Gateway.createBuilder().identity(identity).networkConfig(file);
    var gateway = builder.discovery(arguments[0].equals("discovery")).connect();
    var contract = gateway.getNetwork(arguments[1]).getContract(arguments[2]);
    for (var account : List.of(arguments).subList(3, arguments.length)) {
      contract.submitTransaction("init", account, "1");
      System.out.println("committed");
    }
    System.exit(0);
  }
}
