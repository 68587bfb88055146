/** The orderer endpoints that a deployed network's channels have or once had. */

import { isIP } from "node:net";
import type { Finding } from "../../../../config/findings.js";
import { hasRaftLog, hasSystemChannel, quorumSize } from "../../../../protocols/fabric/consensus-traits.js";
import type { Status } from "../../../../state/status.js";
import { identityRule } from "../../../changes/identities.js";
import { containerOf } from "../../../plan/context.js";
import { endpointText, listedEndpoints } from "../../plan/endpoints.js";
import { isShared } from "../../plan/partners.js";
import type { EndpointHistory, EndpointRecord, PlanWithFabric } from "../../plan/types.js";
import { deployedFabric } from "../../state/status.js";
import { formerChannels, participantsIn } from "./known-channels.js";

const orderersIn = (status: Status) => participantsIn(status).flatMap(([, { orderers }]) => orderers);

/** Returns the endpoint history of the network. */
export function endpointHistory(status: Status): EndpointHistory {
  const { endpoints: record, genesisConfigs } = deployedFabric(status);
  const genesis = genesisConfigs.map(({ channel, ordering }) => ({
    ...(hasSystemChannel(ordering.consensus) ? {} : { channel }),
    endpoints: ordering.organizations.flatMap(({ endpoints }) => endpoints),
  }));
  return { listed: genesis.flatMap(({ endpoints }) => endpoints), ...record, genesis };
}

/** Returns the record that an update stores. */
export function nextEndpointRecord(
  { networks: { fabric }, servers }: PlanWithFabric,
  status: Status,
): EndpointRecord {
  const before = endpointHistory(status);
  const form = servers.some(({ hosts }) => hosts) ? "names" : "addresses";
  const listed = [...before.listed, ...listedEndpoints(fabric, Object.keys(fabric.ordering.endpoints))];
  const switched = form === "names" && (before.switched || before.form === "addresses");
  const external = [
    ...(before.external ?? []),
    ...Object.keys(fabric.ordering.endpoints)
      .flatMap((name) => fabric.external?.[name] ?? [])
      .map(endpointText),
  ];
  return {
    form,
    listed: [...new Set(listed)].sort(),
    ...(external.length > 0 ? { external: [...new Set(external)].sort() } : {}),
    ...(switched ? { switched } : {}),
  };
}

/**
 * Returns findings for consenters whose endpoint cannot change as planned. The only supported change replaces an IP
 * address with the orderer's name, while the server keeps that address.
 */
export function endpointChanges(plan: PlanWithFabric, status: Status): Finding[] {
  const { endpoints, inheritsAddresses } = plan.networks.fabric.ordering;
  const findings = new Map<string, Finding>();
  const refuse = (path: string, message: string, found: string, allowed: string, remedy: string) =>
    findings.set(path, { path, rule: identityRule.id, severity: "error", message, found, allowed, remedy });
  const former = Object.keys(formerChannels(plan, status));
  for (const { name, address, listed } of orderersIn(status)) {
    if (listed === undefined) continue;
    const planned = endpoints[name]?.host ?? listed;
    const on = plan.services.find((one) => one.name === name)?.server;
    const server = plan.servers.find((one) => one.name === on);
    if (!server || planned === listed) continue;
    const path = `servers.${server.name}.address`;
    if (listed === name && isIP(planned))
      refuse(
        setting,
        "channels cannot switch back to addresses",
        "addresses",
        "names",
        "set endpoints: names",
      );
    else if (server.address !== address) {
      // `identityChanges` reports a change from one IP address or DNS name to another.
      if (planned !== name && listed !== name) continue;
      const message = `the channels list ${name} as ${listed}, and cannot follow this address change`;
      refuse(path, message, server.address, address, `restore ${address}; ${addressChangeRemedy}`);
    } else if (former.length > 0)
      refuse(
        setting,
        "the orderers also serve channels that are no longer in the stack file, and these would keep their addresses",
        "names",
        "addresses",
        `add these channels to the stack file again until the switch is done: ${former.join(", ")}`,
      );
  }
  if (isSwitchReverted(plan, status))
    refuse(setting, "channels cannot switch back to addresses", "addresses", "names", "set endpoints: names");
  return [...findings.values(), ...(inheritsAddresses ? [inherited] : [])];
}

/**
 * Refuses to add a consenter in the update that removes a lost one. Additions come first, and Raft rejects one if the
 * active consenters would not be a majority afterwards. The stack cannot count the consenters of other owners.
 */
export function addedBeforeRemoval(plan: PlanWithFabric, status: Status): Finding[] {
  const {
    ordering: { consensus, endpoints },
    channels,
  } = plan.networks.fabric;
  if (!hasRaftLog(consensus) || plan.servers.length === 0 || channels.every(isShared)) return [];
  const deployed = [...new Set(orderersIn(status).map(({ name }) => name))];
  const added = Object.keys(endpoints).filter((name) => !deployed.includes(name));
  const lost = deployed.filter(
    (name) => !(name in endpoints) && !status.workloads.has(containerOf(plan, name)),
  );
  if (added.length === 0 || lost.length === 0) return [];
  if (deployed.length - lost.length >= quorumSize(consensus, deployed.length + 1)) return [];
  return [
    {
      path: "fabric.ordering.orderers",
      rule: identityRule.id,
      severity: "error",
      message: `${added.join(", ")} cannot join while the channels still list the lost ${lost.join(", ")}`,
      found: "an addition and a removal",
      allowed: "only the removal",
      remedy: `run pulumi up without ${added.join(", ")} first, then add it in a second update`,
    },
  ];
}

/**
 * Checks whether the plan removes the hosts file after all nodes of a channel got it. The channel may then list names
 * although the state does not say so, because its update can fail after the change is committed.
 */
function isSwitchReverted({ networks: { fabric }, servers, services }: PlanWithFabric, status: Status) {
  if (servers.some(({ hosts }) => hosts)) return false;
  const orderers = Object.keys(fabric.ordering.endpoints);
  return fabric.channels.some(({ peers }) => {
    const mounted = services
      .filter(({ name }) => orderers.includes(name) || peers.includes(name))
      .flatMap(({ container }) => status.workloads.get(container)?.mounts?.includes("/etc/hosts") ?? []);
    return mounted.length > 0 && mounted.every(Boolean);
  });
}

/**
 * Returns a reason if a migration would write names into channels whose orderers may not resolve them yet.
 * @param target the plan after the migration
 */
export function unappliedNames({ servers, networks }: PlanWithFabric, status: Status): string[] {
  if (!servers.some(({ hosts }) => hosts)) return [];
  const { endpoints } = networks.fabric.ordering;
  return orderersIn(status).some(({ name, listed }) => endpoints[name]?.host === name && listed !== name)
    ? [
        `the migration would list the orderers by name, but the channels have not switched to names. If you set ${setting}, run pulumi up first. Otherwise the state could not be read: run the command again`,
      ]
    : [];
}

const setting = "fabric.ordering.endpoints";

/** The supported alternatives to changing the address of an orderer that the channels list by address. */
export const addressChangeRemedy = `an IP address can change after an update with ${setting}: names. Otherwise, remove the server's orderers in the update that changes its address, and add new ones afterwards (docs/guides/networking.md)`;

const inherited: Finding = {
  path: setting,
  rule: "orderer-addresses",
  severity: "warning",
  message: "the channels list orderers by IP address, so the addresses of their servers cannot change",
  found: "nothing",
  allowed: "names or addresses",
  remedy: "set `names` to switch, or `addresses` to keep them (docs/guides/networking.md)",
};
