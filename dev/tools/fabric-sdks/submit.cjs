// Submits transactions with fabric-network, from the bundle in the working directory.
// Arguments: discovery|static CHANNEL CHAINCODE ACCOUNT...
const { readFileSync } = require("node:fs");
const { Gateway } = require("fabric-network");

async function main([mode, channel, chaincode, ...accounts]) {
  const read = (path) => readFileSync(path, "utf8");
  const profile = JSON.parse(read("connection.json"));
  const credentials = {
    certificate: read("msp/signcerts/cert.pem"),
    privateKey: read("msp/keystore/key.pem"),
  };
  const identity = {
    type: "X.509",
    mspId: profile.organizations[profile.client.organization].mspid,
    credentials,
  };
  const gateway = new Gateway();
  await gateway.connect(profile, {
    identity,
    discovery: { enabled: mode === "discovery", asLocalhost: false },
  });
  const contract = (await gateway.getNetwork(channel)).getContract(chaincode);
  for (const account of accounts) {
    await contract.submitTransaction("init", account, "1");
    console.log("committed");
  }
  process.exit(0);
}

void main(process.argv.slice(2));
