import { X509Certificate } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { buildFabricImageSet } from "../../../dev/lab/images/build.js";
import { nameIn, revealSecrets, type StateExport } from "../../../src/cli/operations/state.js";
import type { Revocation } from "../../../src/config/fabric/certificates.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import { editMsp } from "../../../src/topology/fabric/blocks/testing/edits.js";
import { issueCrl } from "../../../src/topology/fabric/pki/crl.js";
import { changedContainers, onHost } from "../../e2e/support/hosts.js";
import type { UserCredentials } from "../../support/load/gateway-peer.js";
import type { Load } from "../../support/load/load.js";
import { type Edit, organizationOf, useArchives } from "../edits.js";
import type { EnvironmentName } from "../environments.js";
import { changingResource, interruptUp } from "../interrupt.js";
import { findOrdererLeader, quorumOf, updateChannelManually } from "../orderers.js";
import type { Scenario } from "../scenario.js";
import { crashingImage } from "../scenarios/reverted.js";
import type { TestEnvironment } from "../test-environment.js";
import { underLoad } from "../under-load.js";
import { mistakes, type ReversibleEdit, validEdits } from "./edits.js";
import {
  assertQuorumsPreserved,
  commonBlock,
  requiredMembers,
  requireEqualHashes,
  requireRevoked,
  userOf,
} from "./invariants.js";
import type { RequiredMembers } from "./quorum-history.js";
import { drawSteps, type Interruption, type Step, stepText } from "./schedule.js";

type Fault = Extract<Step, { op: "fault" }>["fault"];

/** Parses a gate's wait time from its progress line. Returns NaN for other lines. */
const waitedSeconds = (line: string) => Number(/waiting.*after (\d+) s/.exec(line)?.[1]);

/** Runs steps on a network and checks the invariants after each. */
class Run {
  readonly #testEnv: TestEnvironment;
  readonly #load: Load;
  readonly #quorums: readonly RequiredMembers[];
  readonly #edits: Readonly<Record<string, ReversibleEdit>>;
  readonly #applied = new Map<string, Edit>();
  /** Persistent faults by member. */
  readonly #faults = new Map<string, Fault>();
  readonly #revoked: UserCredentials[];
  /** A pending revocation. Once applied, it is removed from the stack file, which must not undo the revocation. */
  #revocation: Revocation[] | undefined;
  #converged = true;

  constructor(
    testEnv: TestEnvironment,
    load: Load,
    network: { quorums: RequiredMembers[]; edits: Record<string, ReversibleEdit>; revoked: UserCredentials },
  ) {
    this.#testEnv = testEnv;
    this.#load = load;
    this.#quorums = network.quorums;
    this.#edits = network.edits;
    this.#revoked = [network.revoked];
  }

  /** @returns a short description of the outcome. @throws Error if an invariant is violated */
  async runStep(step: Step, id: number): Promise<string> {
    if (step.op === "fault") return this.#inject(step.fault, step.member);
    if (step.op === "heal") await this.#undoFaults();
    const survivor = step.op === "lose quorum" ? await this.#loseQuorum() : undefined;
    let outcome = "";
    await assertQuorumsPreserved(this.#testEnv, this.#quorums, async () => {
      outcome = await (step.op === "lose quorum" ? this.#recover(survivor) : this.#act(step, id));
    });
    if (this.#healthy && step.op !== "mistake") {
      await this.#load.waitForCommits(5, 180);
      await requireRevoked(await this.#testEnv.operations(), this.#revoked);
    }
    return outcome;
  }

  get #healthy(): boolean {
    return this.#converged && this.#faults.size === 0;
  }

  async #act(step: Exclude<Step, { op: "fault" | "lose quorum" }>, id: number): Promise<string> {
    switch (step.op) {
      case "apply":
        this.#applied.set(step.edit, this.#edits[step.edit]?.edit(id) ?? (() => {}));
        return this.#up(step.interruption);
      case "revert":
        this.#applied.delete(step.edit);
        return this.#up(step.interruption);
      case "resume":
        return this.#up();
      case "mistake":
        return this.#mistype(step.edit);
      case "bad build":
        return this.#rollBack(step.edit);
      case "revoke":
        return this.#revoke();
      case "command":
        return this.#command(step.command, step.member);
      case "heal":
        return this.#heal();
    }
  }

  #write(mistake?: Edit): Promise<void> {
    return this.#testEnv.configure((config) => {
      for (const edit of this.#applied.values()) edit(config);
      if (this.#revocation) config["consortium:fabric"].revoked = this.#revocation;
      mistake?.(config);
    });
  }

  /** Runs `pulumi up`, which must succeed on a healthy network. During a fault, a blocked gate is interrupted. */
  async #up(interruption?: Interruption, ...args: string[]): Promise<string> {
    await this.#write();
    const { how = "ctrl-c", delayMs = 0, at } = interruption ?? {};
    const mustSucceed = this.#healthy;
    const operations = new Set<string | undefined>([undefined]);
    const when = (line: string) =>
      (at === "first member"
        ? /in-sync updated/.test(line)
        : operations.add(changingResource(line)).size - 1 === at) ||
      (this.#faults.size > 0 && waitedSeconds(line) >= 15);
    const run = await interruptUp(this.#testEnv.stack, { how, delayMs, when }, ...args);
    this.#converged = run.code === 0;
    if (run.code === 0) {
      this.#revocation = undefined;
      return "applied";
    }
    if (run.at === undefined && mustSucceed) throw new Error(`pulumi up failed:\n${run.text.slice(-3000)}`);
    if (run.at === undefined) return "failed";
    if (how === "kill") await this.#testEnv.stack.consortium("repair", "--yes");
    return `interrupted at ${run.at.slice(0, 200)}`;
  }

  async #mistype(name: string): Promise<string> {
    const before = await this.#testEnv.containers();
    await this.#write(mistakes[name]);
    const refusal = await this.#testEnv.pulumiError("up", "--yes", "--skip-preview");
    await this.#write();
    const replaced = changedContainers(before, await this.#testEnv.containers());
    if (refusal === "" || replaced.length > 0 || / deleted /.test(refusal))
      throw new Error(
        `the mistake was not refused before any change (${replaced.join(", ")}):\n${refusal.slice(-2000)}`,
      );
    return "refused";
  }

  async #rollBack(image: string): Promise<string> {
    const archives = await buildFabricImageSet(`crashing-${image}`, [crashingImage(image)], () => {});
    await this.#write((config) => useArchives(config, archives));
    const when = (line: string) => waitedSeconds(line) >= 15;
    const { code } = await interruptUp(this.#testEnv.stack, { how: "ctrl-c", delayMs: 0, when });
    if (code === 0) throw new Error(`the update succeeded although the ${image} image exits at startup`);
    await this.#load.waitForCommits(5, 60);
    return `failed; rollback ${await this.#up()}`;
  }

  async #revoke(): Promise<string> {
    if (!this.#revocation) {
      this.#revoked.push(userOf(await this.#testEnv.operations(), "Org5", "Eve"));
      const report = await this.#testEnv.stack.consortium<{ revoked: Revocation[] }>(
        "certs",
        "revoke",
        "Eve@org5.example.com",
        "--yes",
      );
      this.#revocation = report.revoked;
    }
    return this.#up();
  }

  async #command(command: string, member: string): Promise<string> {
    if (command === "up --replace")
      return this.#up(undefined, "--replace", `**::${(await this.#testEnv.service(member)).container}`);
    const { code, stdout, stderr } = await this.#testEnv.stack.tryConsortium(command, member, "--yes");
    if (code !== 0 && this.#healthy)
      throw new Error(`${command} failed on a healthy network:\n${stdout}${stderr}`);
    if (code === 0 && command === "stop" && !this.#faults.has(member)) this.#faults.set(member, "stop");
    return code === 0 ? "done" : "refused";
  }

  async #inject(fault: Fault, member: string): Promise<string> {
    const testEnv = this.#testEnv;
    const containers = await testEnv.containers();
    const { members = [] } = this.#quorums.find((quorum) => quorum.members.includes(member)) ?? {};
    if (members.some((name) => containers[name]?.status !== "running"))
      return "skipped: a member is down already";
    const service = await testEnv.service(member);
    if (fault === "crash") {
      await testEnv.kill(service);
      await pause(2000);
      if (this.#healthy) await testEnv.waitUntilHealthy();
      return "done";
    }
    this.#faults.set(member, fault);
    if (fault === "lose disk") await testEnv.loseDisk(member);
    else
      await onHost(
        service.server,
        `docker ${{ stop: "kill", pause: "pause", "remove container": "rm -fv" }[fault]} ${service.container}`,
      );
    return "done";
  }

  /** Deletes the data of all orderers but the leader. @returns the leader, or undefined if the network is unhealthy */
  async #loseQuorum(): Promise<string | undefined> {
    if (!this.#healthy) return undefined;
    const testEnv = this.#testEnv;
    const leader = await findOrdererLeader(testEnv);
    const followers = quorumOf(await testEnv.plan(), "orderers").members.filter(
      ({ name }) => name !== leader,
    );
    await Promise.all(followers.map(({ name }) => testEnv.loseDisk(name)));
    return leader;
  }

  async #recover(survivor: string | undefined): Promise<string> {
    if (survivor === undefined) return "skipped: the network is not healthy";
    await this.#testEnv.stack.consortium("recover-quorum", "--from", survivor, "--yes");
    return `recovered from ${survivor}`;
  }

  async #undoFaults(): Promise<void> {
    for (const [member, { host, id, status }] of Object.entries(await this.#testEnv.containers()))
      if (this.#faults.has(member) && status !== "running")
        await onHost(host, `docker ${status === "paused" ? "unpause" : "start"} ${id}`);
  }

  async #heal(): Promise<string> {
    const testEnv = this.#testEnv;
    const [lost] = [...this.#faults].find(([, fault]) => fault === "lose disk") ?? [];
    await this.#write();
    if (lost === undefined) await testEnv.up("--refresh");
    else await testEnv.stack.consortium("replace", lost, "--yes");
    this.#faults.clear();
    this.#converged = true;
    this.#revocation = undefined;
    await testEnv.waitUntilHealthy();
    const block = await commonBlock(testEnv);
    await testEnv.up("--expect-no-changes");
    await this.#load.waitForCommits(5, 180);
    const operations = await testEnv.operations();
    // A peer that was down may take a while to reconnect to an orderer.
    for (const deadline = Date.now() + 120_000; ; await pause(5000))
      try {
        await requireEqualHashes(testEnv, operations, block);
        return `converged, 0 changes, block ${block} equal`;
      } catch (error) {
        if (Date.now() > deadline) throw error;
      }
  }
}

/** Revokes Org1's user Eve in the channel configuration only, without recording the revocation in the stack. */
async function revokeManually(testEnv: TestEnvironment): Promise<UserCredentials> {
  const user = userOf(await testEnv.operations(), "Org1", "Eve");
  const { stdout } = await testEnv.stack.pulumiUnlogged(
    "stack",
    "export",
    "--show-secrets",
    "--stack",
    testEnv.stack.name,
  );
  const ca = (JSON.parse(stdout) as StateExport).deployment?.resources?.find(
    ({ urn }) => nameIn(urn) === "Org1-ca-cert",
  );
  const serials = [new X509Certificate(user.certificate).serialNumber.toLowerCase()];
  const crl = issueCrl(
    { certificate: String(ca?.outputs?.certPem), key: String(revealSecrets(ca?.inputs?.privateKeyPem)) },
    [{ identity: "Eve", key: "", date: new Date().toISOString(), serials }],
  );
  await updateChannelManually(
    testEnv,
    editMsp((msp) => msp.addRevocationList(Buffer.from(crl))),
  );
  return user;
}

function randomised(on: EnvironmentName): Scenario {
  const name = `random-${on}`;
  return {
    name,
    title:
      "a random sequence of stack file edits, mistakes, interruptions, commands and member faults runs under load",
    holds:
      "no transaction is lost, block hashes match, no command takes a quorum down, revocations stay in effect, and up converges",
    starts: "nothing",
    testEnv: on,
    async run(stage) {
      const { testEnv, findings, chance, seed } = stage;
      await testEnv.reset();
      await testEnv.configurePermanently((config) => {
        for (const organization of ["Org1", "Org5"])
          organizationOf(config, organization).users = ["User1", "Eve"];
      });
      await testEnv.up();
      const quorums = requiredMembers(await testEnv.plan());
      const edits = validEdits(on, testEnv.hosts);
      const revoked = await revokeManually(testEnv);
      const steps = drawSteps(chance, stage.steps, {
        quorums: Object.fromEntries(quorums.map((quorum) => [quorum.name, quorum.members])),
        edits,
        mistakes: Object.keys(mistakes),
        recoverable: on === "raft",
      });
      const rows: string[][] = [];
      await underLoad(name, stage, async (load) => {
        const run = new Run(testEnv, load, { quorums, edits, revoked });
        for (const [index, step] of steps.entries()) {
          const outcome = await run.runStep(step, index).catch((error: unknown) => {
            const history = [...rows, [index + 1, stepText(step), "FAILED"]].map(
              (row) => `  ${row.join(" | ")}`,
            );
            const repeat = `npm run faults -- --only ${name} --seed ${seed} --steps ${steps.length} --no-record`;
            throw new Error(
              [messageOf(error), `seed ${seed}:`, ...history, `To repeat it: ${repeat}`].join("\n"),
            );
          });
          rows.push([String(index + 1), stepText(step), outcome]);
          findings.logProgress(rows[index]?.join(" | ") ?? "");
        }
      });
      findings.detail({ title: `Steps of seed ${seed}`, header: ["", "step", "outcome"], rows });
    },
  };
}

/** Jepsen-style randomised fault tests. */
export const randomisedScenarios: readonly Scenario[] = [randomised("raft"), randomised("kafka")];
