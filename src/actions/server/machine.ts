/** The first boot of a machine that the user's program has created, and the checks around its updates. */

import { withRuntime } from "../../runtime/create-runtime.js";
import { limits } from "../../runtime/limits.js";
import { Deadline, failedAttempt, pollUntil, TimeoutError } from "../../runtime/poll.js";
import { logWarning } from "../../runtime/scope.js";
import { asRoot } from "../../runtime/shell.js";
import { dial, SshError } from "../../runtime/ssh/index.js";
import { scanHostKey } from "../../runtime/ssh/scan.js";
import {
  type MachineSpec,
  machineTarget,
  newAddressRemedy,
  type PinnedMachine,
} from "../../state/machines.js";
import { outageText } from "../../topology/health/availability/evaluate.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { servicesOn } from "../../topology/plan/services-on.js";
import type { Action } from "../action.js";
import { waitUntilUp } from "../gates/in-sync.js";
import { serverOf } from "../gates/member.js";
import { waitUntilServing } from "../gates/standalone-service.js";
import { observeStopImpact, quorumsWith } from "../gates/stop-impact.js";
import { acceptance } from "../risks.js";
import type { TlsClient } from "../tls-over.js";

/** kube-hetzner waits as long for a new machine. */
const bootSeconds = 600;

/** Waits for a new machine, and pins its host key. Without a given key, that is the one it has after its first boot. */
export const firstBoot: Action<MachineSpec, Record<string, never>, PinnedMachine> = {
  async run(spec, _secrets, previous) {
    const { name, id, ssh } = spec;
    if (previous?.id === id) return { id, hostKey: ssh.hostKey ?? previous.hostKey };
    const hostKey = await waitForBoot(name, ssh).catch((error: unknown) => {
      if (!(error instanceof TimeoutError)) throw error;
      throw new TimeoutError(
        `${error.message}\nTo wait again, run pulumi up. To get another machine, run pulumi up --replace ${machineTarget(spec)}, after pulumi state unprotect if it is protected. To do without it, remove ${name} and its services from the stack file`,
      );
    });
    return { id, hostKey };
  },
  // The Docker provider's refresh then fails for each resource on that machine, and names no remedy.
  async observe(spec) {
    await scanHostKey(spec.ssh).catch(() =>
      logWarning(`${spec.name} does not answer at ${spec.ssh.host}; ${newAddressRemedy(spec)}`),
    );
    return {};
  },
};

/** @returns the machine's host key @throws TimeoutError; SshError if the operator's own key is unusable */
function waitForBoot(name: string, ssh: MachineSpec["ssh"]): Promise<string> {
  const currentKey = async () => ssh.hostKey ?? scanHostKey(ssh);
  const cloudInit = asRoot(ssh.user, "! command -v cloud-init >/dev/null || cloud-init status --wait");
  const attempt = async () => {
    const hostKey = await currentKey();
    const connection = await dial({ ...ssh, hostKey }, { attempts: 1 });
    const { code } = await connection
      .exec(cloudInit, { timeoutSeconds: limits.installSeconds })
      .finally(() => connection.close());
    // sshd may have started with the key of the image, which cloud-init replaces.
    if ((await currentKey()) !== hostKey) return { observed: "its host key has changed" };
    if (code !== 0)
      logWarning(`${name}: cloud-init status has exit status ${code}. See its log on the machine`);
    return { done: hostKey };
  };
  // Until cloud-init has finished, a machine may also reject the login or have another host key.
  return pollUntil(new Deadline(bootSeconds), `the machine of ${name} to boot (${ssh.host})`, () =>
    attempt().catch((error: unknown) => {
      if (error instanceof SshError && ["key", "target", "negotiation"].includes(error.failure)) throw error;
      return failedAttempt(error);
    }),
  );
}

/** A deployed server whose machine is updated in place, which may restart it. */
export interface MachineUpdate {
  /** The applied plan. */
  readonly plan: Plan;
  readonly server: string;
}

export interface QuorumSecrets {
  /** The client certificates, by type of quorum. */
  readonly clients: Readonly<Record<string, TlsClient>>;
}

/** Words each loss. One is avoidable if it is also due to services on other servers. */
function outagesIn(
  { quorums, outages }: Awaited<ReturnType<typeof observeStopImpact>>,
  { server, names }: { readonly server: string; readonly names: readonly string[] },
) {
  const ofQuorums = quorums.flatMap(({ name, losses, down }) => {
    const others = down.filter(({ member }) => !names.includes(member));
    const reasons = others.map(({ member, condition }) => `; ${member}: ${condition}`).join("");
    return losses.map((loss) => ({ text: `${name}: ${loss}${reasons}`, isAvoidable: others.length > 0 }));
  });
  return [
    ...ofQuorums,
    ...outages.map((one) => ({ text: outageText(one, server), isAvoidable: one.repairFirst.length > 0 })),
  ];
}

/**
 * Fails if a restart of the machine would cause an outage that the repair of another server would avoid.
 * @returns the services that work, and must work again afterwards
 */
export const machineMayRestart: Action<MachineUpdate, QuorumSecrets, readonly string[]> = {
  run: ({ plan, server }, { clients }, _previous, acceptedFor) =>
    withRuntime(async (runtime) => {
      const services = servicesOn(plan.services, server);
      const impact = await observeStopImpact(plan, services, clients, runtime);
      const outages = outagesIn(impact, { server, names: services.map(({ name }) => name) });
      const down = new Set(impact.quorums.flatMap((one) => one.down.map(({ member }) => member)));
      const refused = outages.filter(({ isAvoidable }) => isAvoidable).map(({ text }) => `  ${text}`);
      if (refused.length > 0 && !acceptedFor(plan.stack).includes("outage"))
        throw new Error(
          [
            `the machine of ${server} was not updated, because a restart would cause an outage:`,
            ...refused,
            `Repair these services (npx consortium status). If this change restarts nothing, or is the repair, set ${acceptance(plan.stack, "outage")}`,
          ].join("\n"),
        );
      for (const { text } of outages) logWarning(`if this update restarts the machine of ${server}: ${text}`);
      const working = services.map(async (service) => {
        const handle = runtime.to({ ...service, server: serverOf(plan, service) });
        const state = await handle.then((one) => one.state()).catch(() => undefined);
        return state?.status === "running" && !down.has(service.name) ? [service.name] : [];
      });
      return (await Promise.all(working)).flat();
    }),
};

/** Waits until these services work again. @throws Error with the unmet conditions */
export const machineRecovered: Action<
  MachineUpdate & { readonly working: readonly string[] },
  QuorumSecrets
> = {
  async run({ plan, server, working }, { clients }) {
    const ssh = plan.servers.find(({ name }) => name === server)?.ssh;
    // The update may have been meant to switch off a machine that runs nothing.
    if (!ssh || working.length === 0) return;
    await waitForBoot(server, ssh);
    const again = "run pulumi up again. The remaining machines were not updated";
    const services = servicesOn(plan.services, server);
    const quorums = quorumsWith(plan, services, clients).filter(({ members }) => members.length > 0);
    const singles = services.filter(
      ({ name }) => working.includes(name) && quorums.every(({ members }) => !members.includes(name)),
    );
    await withRuntime(async (runtime) => {
      for (const { quorum, members } of quorums)
        await waitUntilUp(
          { quorum, members: members.filter((one) => working.includes(one)), again },
          runtime,
        );
      for (const service of singles) await waitUntilServing(service, serverOf(plan, service), again, runtime);
    });
  },
};
