import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.fisco.bcos.sdk.jni.utilities.tx.TransactionData;
import org.fisco.bcos.sdk.jni.utilities.tx.TransactionStructBuilderJniObj;
import org.fisco.bcos.sdk.v3.codec.ContractCodec;
import org.fisco.bcos.sdk.v3.codec.abi.FunctionEncoder;
import org.fisco.bcos.sdk.v3.codec.datatypes.DynamicBytes;
import org.fisco.bcos.sdk.v3.codec.datatypes.Function;
import org.fisco.bcos.sdk.v3.contract.auth.contracts.CommitteeManager;
import org.fisco.bcos.sdk.v3.contract.precompiled.consensus.ConsensusPrecompiled;
import org.fisco.bcos.sdk.v3.contract.precompiled.model.PrecompiledAddress;
import org.fisco.bcos.sdk.v3.crypto.CryptoSuite;
import org.fisco.bcos.sdk.v3.model.CryptoType;
import org.fisco.bcos.sdk.v3.utils.Hex;

/**
 * Encodes and signs transactions with the FISCO BCOS Java SDK 3.x, without a chain. Reads a JSON list of requests from
 * standard input and prints a JSON list of results. See SignRequest in test/e2e/support/fisco-sdk.ts.
 */
public final class Sign {
  public static void main(String[] arguments) throws Exception {
    ObjectMapper json = new ObjectMapper();
    List<Object> results = new ArrayList<>();
    for (JsonNode request : json.readTree(System.in)) results.add(sign(request));
    System.out.println(json.writeValueAsString(results));
  }

  private static Map<String, String> sign(JsonNode request) throws Exception {
    int type = request.path("crypto").asText().equals("sm") ? CryptoType.SM_TYPE : CryptoType.ECDSA_TYPE;
    CryptoSuite suite = new CryptoSuite(type);
    String method = request.get("method").asText();
    List<String> values = new ArrayList<>();
    request.get("values").forEach(value -> values.add(value.asText()));
    ContractCodec codec = new ContractCodec(suite, false);
    TransactionData fields = new TransactionData()
        .buildChainId(request.get("chainId").asText())
        .buildGroupId(request.get("groupId").asText())
        .buildBlockLimit(request.get("blockLimit").asLong())
        .buildNonce(request.get("nonce").asText())
        .buildAbi("");
    if (method.equals("keccak256Hash")) {
      // The SDK has neither the address nor the ABI of this contract.
      Function call = new Function(method, List.of(new DynamicBytes(Hex.decode(values.get(0)))), List.of());
      fields.buildTo("000000000000000000000000000000000000100a").buildInput(new FunctionEncoder(suite).encode(call));
    } else if (method.endsWith("Proposal")) {
      fields.buildTo(PrecompiledAddress.COMMITTEE_MANAGER_ADDRESS)
          .buildInput(codec.encodeMethodFromString(CommitteeManager.ABI, method, values));
    } else {
      fields.buildTo(PrecompiledAddress.CONSENSUS_PRECOMPILED_ADDRESS)
          .buildInput(codec.encodeMethodFromString(ConsensusPrecompiled.ABI, method, values));
    }
    String hash = TransactionStructBuilderJniObj.calcTransactionDataStructHash(type, fields);
    var key = suite.loadKeyPair(request.get("privateKey").asText());
    String signature = Hex.toHexString(suite.sign(Hex.decode(hash), key).encode());
    if (request.has("signature")) {
      signature = request.get("signature").asText();
      if (!suite.verify(key.getHexPublicKey(), Hex.decode(hash), Hex.decode(signature.substring(0, 128)))
          || !key.getHexPublicKey().endsWith(signature.substring(128))) {
        throw new IllegalArgumentException("invalid signature: " + request);
      }
    }
    String data = TransactionStructBuilderJniObj.createEncodedTransaction(fields, signature, hash, 0, "");
    return Map.of("input", "0x" + Hex.toHexString(fields.getInput()), "hash", hash, "data", data, "from", key.getAddress());
  }
}
