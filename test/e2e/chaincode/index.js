const { Contract } = require("fabric-contract-api");

/** Stores a private note for clients with the attribute `role=writer`. */
class Notes extends Contract {
  async write({ stub, clientIdentity }, key) {
    if (!clientIdentity.assertAttributeValue("role", "writer")) throw new Error("only a writer may write");
    await stub.putPrivateData("notes", key, stub.getTransient().get("note"));
  }

  async touch({ stub }) {
    await stub.putState("touched", Buffer.from("yes"));
  }

  async read({ stub }, key) {
    return (await stub.getPrivateData("notes", key)).toString();
  }
}

exports.contracts = [Notes];
