/** Each transaction creates two new accounts, so that none conflicts with another. */
const { randomUUID } = require("node:crypto");
const { WorkloadModuleBase } = require("@hyperledger/caliper-core");

class Workload extends WorkloadModuleBase {
  submitTransaction() {
    const contractArguments = [randomUUID(), "10", randomUUID(), "20"];
    const invoker = { invokerMspId: ["Org1MSP", "Org5MSP"][this.workerIndex], invokerIdentity: "User1" };
    return this.sutAdapter.sendRequests({
      contractId: "mycc",
      contractFunction: "init",
      contractArguments,
      ...invoker,
    });
  }
}

module.exports.createWorkloadModule = () => new Workload();
