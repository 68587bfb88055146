import { asHost } from "../hosts/pod.js";
import { outputOf, rootShell } from "../hosts/shell.js";
import { quote } from "../hosts/ssh/index.js";
import { serverOf } from "../steps/gates/member.js";
import { observe } from "../steps/gates/observe.js";
import { acceptScript } from "../steps/gates/stamp.js";
import { waitForQuorum } from "../steps/gates/wait-for-quorum.js";
import { hasCluster } from "../topology/model/plan.js";
import type { PlannedQuorum } from "../topology/model/quorum.js";
import type { PlannedService } from "../topology/model/service.js";
import { heightsOfOthers } from "../topology/quorum/heights.js";
import { notInSync } from "../topology/quorum/in-sync.js";
import { emptyMember } from "./kubernetes/empty-member.js";
import { kindVerbs } from "./networks.js";
import { withNewKeys } from "./new-keys.js";
import { exportState, importState, type StackPlace } from "./place.js";
import { awaitsRenewal, lackingOf, type Replacement } from "./replacement.js";
import { type Site, watched } from "./site.js";

/** Prepares the update that rebuilds a member. Safe to repeat after an interruption. Requires the lease. */
export async function beginAnew(
  service: PlannedService,
  planned: PlannedQuorum,
  { way, volumes }: Pick<Replacement, "way"> & { readonly volumes: readonly string[] },
  { site, place }: { readonly site: Site; readonly place: StackPlace },
): Promise<void> {
  const quorum = watched(planned, site);
  const health = await observe(quorum, site.reach);
  const emptying = [
    `docker stop --time ${service.stopSeconds} ${quote(service.container)} >/dev/null 2>&1 || true`,
    `docker rm -f -v ${quote(service.container)} >/dev/null 2>&1 || true`,
    ...volumes.map((volume) => `docker volume rm -f ${quote(volume)} >/dev/null`),
    "",
  ].join("\n");
  const accepting = acceptScript({ stack: site.plan.stack, name: quorum.name }, service.name);
  if (health.rules.afterLoss === "let in by the others") {
    // Expired members accept no channel update. `pulumi up` then removes the old member after renewing them.
    const ledgers = awaitsRenewal(health, service.name)
      ? []
      : Object.keys(heightsOfOthers(health, service.name));
    for (const kind of kindVerbs)
      await kind.letGo?.({ service, quorum: planned, ledgers, plan: site.plan, reach: site.reach, place });
    say(`${service.name} gets new keys in the next update\n`);
    await importState(place, withNewKeys(await exportState(place), service.name));
  }
  say(`recording the accepted data loss on ${service.server}\n`);
  if (hasCluster(site.plan)) return emptyMember(site.plan, service.server, way);
  const server = asHost(serverOf(site.plan, service));
  const link = await site.links.to(server);
  const result = await link.exec(rootShell(server.ssh.user), {
    stdin: `set -eu\n${way === "delete and begin" ? emptying : ""}${accepting}`,
  });
  outputOf(server.name, `accepting the loss of ${service.name}'s data`, result);
}

/** Waits until the member is in sync and has rejoined all its ledgers. @throws Error with the unmet conditions */
export async function untilBack(service: PlannedService, planned: PlannedQuorum, site: Site): Promise<void> {
  const quorum = { ...watched(planned, site), deadlineSeconds: 60 };
  await waitForQuorum(
    {
      title: `${service.name} is not ready`,
      goal: `${service.name} is ready`,
      quorum,
      judge: (health) => [
        ...notInSync(quorum, service.name, health, {}),
        ...lackingOf(quorum, health, service.name).map((ledger) => ({
          member: service.name,
          condition: `has not joined ${health.rules.ledger ?? ""}${ledger}`,
        })),
      ],
      again: `./consortium replace ${service.name} --stack ${site.plan.stack} --with-data`,
    },
    site.reach,
  );
}

/** Progress goes to stderr, so that --json prints one document. */
function say(text: string): void {
  process.stderr.write(text);
}
