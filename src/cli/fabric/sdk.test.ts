import { expect, test } from "vitest";
import { clusterPlan } from "../../../test/support/topology/cluster.js";
import type { OperatedOrganization } from "../../actions/fabric/specs.js";
import { connectionProfile, withExternalEndpoints } from "../../topology/fabric/plan/profile.js";
import { sdkBundle } from "../../topology/fabric/plan/sdk-bundle.js";
import { hasFabric } from "../../topology/fabric/plan/types.js";
import { applicationOf } from "./sdk.js";

const plan = clusterPlan();
const [org1] = plan.networks.fabric?.organizations ?? [];
if (!hasFabric(plan) || !org1) throw new Error("no Org1");
const peer = "peer0.org1.example.com";
const profile = withExternalEndpoints(
  connectionProfile(plan, org1, { peers: { Org1: "PEERS' CA" }, orderers: "ORDERERS' CA" }),
  {
    [peer]: "a.example:443",
  },
);

function bundleOf(users: readonly string[], organization: string, user?: string) {
  const identities = Object.fromEntries(
    users.map((name) => [name, { certificate: name, key: `KEY of ${name}` }]),
  );
  const organizations = [{ name: "Org1", caCertificate: "CA", identities } as OperatedOrganization];
  return sdkBundle(applicationOf({ organizations, channels: [] }, { Org1: profile }, organization, user));
}

const bundle = bundleOf(["Admin", "Shop", "Audit"], "Org1", "Shop");

test("a bundle has the key in exactly one file, and separate peer and orderer CAs", () => {
  expect(Object.entries(bundle).filter(([, text]) => text.includes("KEY of"))).toEqual([
    ["msp/keystore/key.pem", "KEY of Shop"],
  ]);
  expect(bundle).toMatchObject({ "peers/tlsca.pem": "PEERS' CA", "orderers/tlsca.pem": "ORDERERS' CA" });
});

test.each([
  ["connection.json", "grpcs://a.example:443"],
  ["connection-inside.json", "grpcs://peer0-org1-example-com.ledger.svc:7051"],
])("the peer URL in %s is %s", (file, url) => {
  expect(JSON.parse(bundle[file] ?? "").peers[peer].url).toBe(url);
});

test.each([
  ["Org9", undefined, "the stack has Org1"],
  ["Org1", "Shop", "Add Shop to fabric.organizations.Org1.users"],
  ["Org1", undefined, "Org1 has only Admin"],
])("an export for organisation %s and user %s fails with %j", (organization, user, output) => {
  expect(() => bundleOf(["Admin"], organization, user)).toThrow(output);
});

test("the only user is the default", () => {
  expect(bundleOf(["Admin", "Monitor", "Shop"], "Org1")["msp/keystore/key.pem"]).toBe("KEY of Shop");
});
