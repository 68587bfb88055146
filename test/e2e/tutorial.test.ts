// @module-tag full
/**
 * Runs docs/tutorial.md as a user who has only the packed archive. Each `sh` block is run, and must print the lines of
 * the `text` block that follows it.
 */
import { readFile, rm, writeFile } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { up as labUp } from "../../dev/lab/hosts.js";
import { ensureImages } from "../../dev/lab/images/build.js";
import { currentLab } from "../../dev/lab/lab.js";
import { cachePath, checkoutPath } from "../../src/runtime/checkout.js";
import { quote } from "../../src/runtime/ssh/quote.js";
import { startAlertReceiver } from "../support/alert-receiver.js";
import { startBackupServer } from "../support/backup-server.js";
import { onHosts } from "./support/hosts.js";
import { PackageUser } from "./support/installed-package.js";
import { startLabMirror } from "./support/mirror.js";

const names = ["s1", "s2", "s3"];

test("the tutorial works as written", async () => {
  const { addresses, mirror, bucket, receiver, user } = await prerequisites();
  const substitutions = {
    // The reader's own values.
    "10.0.1.11": addresses[0],
    "10.0.1.12": addresses[1],
    "10.0.1.13": addresses[2],
    "https://hooks.example.com": receiver.url,
    "s3:https://s3.example.com/my-bucket/dev": bucket.repository,
    // The lab has no Docker Hub, and its user has no home directory in /etc/passwd.
    "--scan": `$& --mirror ${mirror.address} --mirror-ca ${mirror.caFile}`,
    "login --local": `login file://${user.home}`,
    // Answers to prompts.
    "read -rsp": "<<<'correct horse' $&",
    AWS_ACCESS_KEY_ID: `$& <<<${bucket.env.AWS_ACCESS_KEY_ID}`,
    AWS_SECRET_ACCESS_KEY: `$& <<<${bucket.env.AWS_SECRET_ACCESS_KEY}`,
    "backup.password": "$& <<<'correct horse battery staple'",
    "pulumi up": "$& --yes",
    "backup create": "$& --yes",
    "pulumi destroy": "$& --yes",
  };
  let page = await readFile(checkoutPath("docs/tutorial.md"), "utf8");
  for (const [written, actual = ""] of Object.entries(substitutions)) {
    expect(page).toContain(written);
    page = page.replaceAll(written, actual);
  }

  const log = cachePath("tutorial.log");
  await writeFile(log, "");
  // Exported variables pass from block to block through a file. The page itself selects the backend and the passphrase.
  await user.shell(".", "mv first.tgz consortium.tgz && mkdir network && : >variables");
  const start = `unset ${Object.keys(user.backend).join(" ")}; . ~/variables`;
  let output = "";
  for (const [, language, block = ""] of page.matchAll(/^ *```(\w*)\n(.*?)^ *```$/gms)) {
    if (language === "text") {
      expect(output).toMatch(patternOf(block));
      continue;
    }
    expect(language).toBe("sh");
    const begun = Date.now();
    output = await user.shell("network", `bash -ec ${quote(`${start}\n${block}export -p >~/variables`)}`);
    await writeFile(log, `$ ${block}${output}\n(${Date.now() - begun} ms)\n\n`, { flag: "a" });
  }

  expect(receiver.received).toContainEqual({ status: "firing", subject: expect.stringMatching(/^test-/) });
  expect(await onHosts("docker ps -aq; docker volume ls -q", names)).toEqual({ s1: "", s2: "", s3: "" });
  const status = await user.shell("network", `bash -c ${quote(`${start}; npx consortium status; echo $?`)}`);
  expect(status).toMatch(/^stack dev is not deployed.*\n1$/m);
});

/** Matches consecutive whole lines, with any column widths. `…` matches any text in a line, or on its own any lines. */
function patternOf(block: string): RegExp {
  const source = block
    .trimEnd()
    .replaceAll(/[.*+?^${}()|[\]\\]/g, "\\$&")
    .replaceAll(/^…\n/gm, "(.*\n)*?")
    .replaceAll("…", ".*")
    .replaceAll(/ +/g, " +");
  return new RegExp(`^${source}$`, "m");
}

/** Provides what the page lists under "You need". */
async function prerequisites() {
  for (const group of ["fabric", "couchdb", "backup", "monitoring", "node-chaincode"] as const)
    await ensureImages(group, console.log);
  const inventory = await labUp(currentLab(), {
    names,
    settings: Object.fromEntries(names.map((name) => [name, { user: "deploy" }])),
    disk: undefined,
    promise: { cpus: 2, memory: "4GiB", disk: "20GiB" },
    logProgress: console.log,
  });
  const addresses = names.map((name) => inventory[name]?.address ?? "");
  const ownAddress = addresses[0]?.replace(/\d+$/, "1") ?? "";
  const mirror = await startLabMirror(ownAddress);
  onTestFinished(() => mirror.close());
  const bucket = await startBackupServer("s3", ownAddress);
  onTestFinished(() => bucket.close());
  const receiver = await startAlertReceiver(ownAddress);
  onTestFinished(() => receiver.close());
  const user = await PackageUser.create();
  onTestFinished(() => rm(user.home, { recursive: true, force: true }));
  return { addresses, mirror, bucket, receiver, user };
}
