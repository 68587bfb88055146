import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { parse } from "yaml";
import { tryRun } from "../../../src/runtime/process.js";
import type { Configuration } from "../../e2e/support/stack.js";
import { openSslRoot } from "../../support/own-root.js";
import type { Scenario } from "../scenario.js";
import { artifactDirectory, summaryText } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { expectAccess, retired, steal } from "./revoked.js";

const user = "User1@org5.example.com";

export const ownRoot: Scenario = {
  name: "own-root",
  title:
    "CAs are intermediates of an RSA root; a user is revoked; one such CA and a self-signed one are rotated to new intermediates",
  holds:
    "nothing is lost; exported identities chain to the root; revoked and old identities are refused; a changed entry is refused",
  starts: "nothing",
  testEnv: "small",
  async run(stage) {
    const { testEnv, findings } = stage;
    const { stack } = testEnv;
    const folder = join(artifactDirectory, "own-root");
    await rm(folder, { recursive: true, force: true });
    const pki = openSslRoot(folder);
    const entries = {
      orderers: pki.certify("ca.example.com", "root"),
      org5: pki.certify("ca.org5.example.com", "policy"),
      org5next: pki.certify("ca-2.org5.example.com", "root"),
      org1next: pki.certify("ca-2.org1.example.com", "policy"),
    };
    for (const [name, { certificateFile, key }] of Object.entries(entries)) {
      const set = ["config", "set", "--stack", stack.name, "--path"];
      const path = `consortium:fabric.intermediateCas.${name}`;
      await stack.pulumi(...set, `${path}.certificateFile`, certificateFile);
      await stack.pulumiUnlogged(...set, "--secret", `${path}.key`, "--", key);
    }
    const { config } = parse(await readFile(stack.file, "utf8")) as { config: Configuration };
    const { intermediateCas } = config["consortium:fabric"];
    await testEnv.configurePermanently((edited) =>
      Object.assign(edited["consortium:fabric"], { intermediateCas: { ...intermediateCas } }),
    );
    await testEnv.up();
    const requireRoot = async (organization: string) => {
      const out = join(folder, `sdk-${organization}`);
      await stack.consortium("sdk", organization, "--user", "User1", "--out", out);
      const verify =
        "cat intermediatecerts/* >all; openssl verify -CAfile $0 -untrusted all signcerts/cert.pem";
      const { code, stderr } = await tryRun(["sh", "-c", verify, pki.rootFile], { cwd: join(out, "msp") });
      findings.expect(code === 0, `the user of ${organization} does not chain to the root: ${stderr}`);
    };
    await requireRoot("Org5");

    await testEnv.configure((edited) => delete edited["consortium:fabric"].intermediateCas?.org5);
    findings.expectOutput(await testEnv.pulumiError("up", "--yes", "--skip-preview"), "would lock Org5 out");
    await testEnv.configure();
    const revoked = await steal(testEnv, [user]);
    await stack.consortium("certs", "revoke", user, "--yes");
    await testEnv.up();
    await expectAccess(stage, revoked, ["mychannel"], "denied");

    const old = retired(await steal(testEnv, [user, "Admin@org5.example.com"]));
    for (const phase of ["trust", "reissue", "complete"]) {
      for (const organization of ["Org1", "Org5"])
        await stack.consortium("certs", "rotate-ca", organization, "--yes");
      await underLoad(
        `own-root-${phase}`,
        stage,
        async () => void (await testEnv.up("--skip-preview=false")),
      );
      await expectAccess(stage, old, ["mychannel"], phase === "complete" ? "denied" : "granted");
      await expectAccess(stage, revoked, ["mychannel"], "denied");
    }
    await requireRoot("Org1");
    await stack.consortium("drift");
    findings.rerun(summaryText((await testEnv.up("--expect-no-changes")).text));
    const { stdout } = await stack.pulumiUnlogged("stack", "export", "--stack", stack.name);
    const printed = stdout + (await readFile(stack.log, "utf8"));
    findings.expect(!printed.includes("PRIVATE KEY"), "the state or the output has a key in plain text");
  },
};
