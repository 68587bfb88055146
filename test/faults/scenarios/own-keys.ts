import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { Revocation } from "../../../src/config/fabric/certificates.js";
import { cachePath } from "../../../src/runtime/checkout.js";
import { openSslCa } from "../../support/client-ca.js";
import { organizationOf } from "../edits.js";
import { episodeScenario } from "../episodes.js";
import type { ScenarioContext } from "../scenario.js";
import { expectAccess } from "./revoked.js";

const folder = cachePath("own-keys");

/** Checks whether the peers of both organisations accept a client of Org5. */
const expectClient = (
  stage: ScenarioContext,
  name: string,
  user: { certificate: string; key: string },
  accepted: boolean,
  channels = ["mychannel"],
) =>
  expectAccess(
    stage,
    [{ ...user, name, mspId: "Org5MSP" }],
    channels,
    accepted ? "granted" : "denied",
    false,
  );

async function setOrg5({ testEnv }: ScenarioContext, settings: object): Promise<void> {
  await testEnv.configurePermanently((config) => {
    Object.assign(organizationOf(config, "Org5"), settings);
  });
}

export const ownKeys = episodeScenario(
  {
    name: "own-keys",
    title:
      "an organisation's own CA is trusted, publishes a CRL and is removed; a user with a CSR is added and revoked",
    holds: "only valid clients are accepted, the CA cannot issue an admin, and no revocation is undone",
    testEnv: "small",
  },
  [
    {
      title: "a client CA is added, revokes a client and is removed",
      async run(stage) {
        const { testEnv } = stage;
        rmSync(folder, { recursive: true, force: true });
        // The CRL is larger than an environment variable may be.
        const { certificateFile, issue, revoke } = openSslCa(folder, 3000);
        const ann = issue("ann", "client");
        const bob = issue("bob", "client");
        const admin = issue("root2", "admin");
        await setOrg5(stage, { clientCas: [{ certificateFile }] });
        await testEnv.up();
        await expectClient(stage, "ann", ann, true);
        await expectClient(stage, "an admin of the client CA", admin, false);
        await setOrg5(stage, { clientCas: [{ certificateFile, crlFile: revoke("ann") }] });
        await testEnv.up();
        await setOrg5(stage, { clientCas: [{ certificateFile }] });
        await testEnv.configurePermanently(({ "consortium:fabric": fabric }) => {
          fabric.channels = { ...fabric.channels, later: { organizations: ["Org1", "Org5"] } };
        });
        await testEnv.up();
        const both = ["mychannel", "later"];
        await expectClient(stage, "ann, after the CRL was removed from the stack file,", ann, false, both);
        await expectClient(stage, "bob", bob, true, both);
        await testEnv.stack.consortium("drift");
        await setOrg5(stage, { clientCas: [] });
        await testEnv.up();
        await expectClient(stage, "bob, after the CA was removed,", bob, false);
        await testEnv.stack.consortium("drift");
      },
    },
    {
      title: "a user with a CSR and an attribute is revoked, and stays in the stack file",
      // Org5 has one peer, which restarts to load the CRL.
      interrupts: true,
      async run(stage) {
        const { testEnv, findings } = stage;
        const request =
          "req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /OU=admin -keyout key.pem -out shop.csr";
        execFileSync("openssl", request.split(" "), { cwd: folder, stdio: "ignore" });
        const shop = { name: "shop", csr: join(folder, "shop.csr") };
        const issued = async () =>
          (await testEnv.operations()).organizations.find(({ name }) => name === "Org5")?.requested?.shop;
        await setOrg5(stage, { users: ["User1", { ...shop, attributes: { role: "buyer" } }] });
        await testEnv.up();
        const user = {
          certificate: (await issued()) ?? "",
          key: readFileSync(join(folder, "key.pem"), "utf8"),
        };
        await expectClient(stage, "shop", user, true);
        await setOrg5(stage, { users: ["User1", shop] });
        findings.expectOutput(await testEnv.pulumiError("preview"), "certs revoke shop@org5.example.com");
        const { revoked } = await testEnv.stack.consortium<{ revoked: Revocation[] }>(
          "certs",
          "revoke",
          "shop@org5.example.com",
          "--yes",
        );
        await testEnv.configurePermanently((config) => {
          config["consortium:fabric"].revoked = revoked;
        });
        await testEnv.up();
        await expectClient(stage, "shop, after its revocation,", user, false);
        findings.expect((await issued()) === undefined, "the revoked key has a new certificate");
      },
    },
  ],
);
