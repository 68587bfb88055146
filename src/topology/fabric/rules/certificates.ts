import { goDuration } from "../../../protocols/formats/go-duration.js";
import type { Rule } from "../../rules/rule.js";
import { caServerName } from "../changes/pki/client-cas.js";
import { domainOf } from "../changes/pki/issued.js";
import { everyOrganization } from "../plan/organizations.js";
import type { FabricStack } from "./stack.js";

const minuteMs = 60_000;
const hourMs = 3_600_000;

export const certificateLifetime: Rule<FabricStack> = {
  id: "certificate-lifetime",
  severity: "error",
  holds: "`renewBefore` must be shorter than `duration`. Outside the trial tier, both must be whole hours",
  source: "project rule; Pulumi's TLS provider accepts only whole hours",
  check({ tier, fabric: { certificates } }, at) {
    const { duration, renewBefore = 0 } = certificates;
    const refuse = (field: keyof typeof certificates, message: string, allowed: string, remedy: string) =>
      at(["fabric", "certificates", field], {
        message,
        found: goDuration(certificates[field] ?? 0),
        allowed,
        remedy,
      });
    if (duration < minuteMs)
      return [
        refuse(
          "duration",
          "certificates would expire before the nodes start",
          "1h or more; in the trial tier 1m or more",
          "set a longer duration, e.g. 8760h",
        ),
      ];
    if (renewBefore >= duration)
      return [
        refuse(
          "renewBefore",
          "every pulumi up would renew all certificates and restart all nodes",
          `less than the duration, ${goDuration(duration)}`,
          "lower renewBefore, or remove it",
        ),
      ];
    return (["duration", "renewBefore"] as const)
      .filter((field) => tier !== "trial" && (certificates[field] ?? 0) % hourMs !== 0)
      .map((field) =>
        refuse(
          field,
          "not a whole number of hours",
          "whole hours, e.g. 720h",
          "round the value to whole hours",
        ),
      );
  },
};

export const revokedOrganization: Rule<FabricStack> = {
  id: "revoked-organization",
  severity: "error",
  holds: "every entry of `revoked` and `caRotations` must belong to an organisation of the stack",
  source: "project rule: only the issuing CA can revoke a certificate",
  check({ fabric }, at) {
    const domains = everyOrganization(fabric).map(({ domain }) => domain);
    const names = everyOrganization(fabric).map(({ name }) => name);
    const rotations = Object.keys(fabric.caRotations)
      .filter((name) => !names.includes(name))
      .map((name) =>
        at(["fabric", "caRotations", name], {
          message: "no organisation has this name",
          found: name,
          allowed: names.join(", "),
          remedy: "correct the name; if the organisation has left the stack, delete this entry",
        }),
      );
    const revocations = fabric.revoked.flatMap(({ identity }, index) =>
      domains.includes(domainOf(identity))
        ? []
        : at(["fabric", "revoked", index, "identity"], {
            message: "no organisation has this domain",
            found: identity,
            allowed: `an identity of ${domains.join(", ")}`,
            remedy: "correct the name; if the organisation has left the stack, delete this entry",
          }),
    );
    return [...revocations, ...rotations];
  },
};

export const clientCaServer: Rule<FabricStack> = {
  id: "client-ca-server",
  severity: "error",
  holds: "`caName` and `tlsCaFile` need a `url`, and the CA servers of an organisation need different names",
  source: "project rule: a connection profile lists each CA under its name, with its URL",
  check: ({ fabric }, at) =>
    Object.entries(fabric.organizations).flatMap(([organization, { clientCas }]) =>
      clientCas.flatMap((entry, index) => {
        const path = ["fabric", "organizations", organization, "clientCas", index];
        const unused = entry.url === undefined && (entry.caName ?? entry.tlsCaFile);
        if (unused)
          return at(path, {
            message: "the entry describes a server, but has no url",
            found: unused,
            allowed: "caName and tlsCaFile together with url",
            remedy: "add the server's url",
          });
        const name = caServerName(entry);
        if (!name || !clientCas.slice(0, index).some((one) => one.url && caServerName(one) === name))
          return [];
        return at(path, {
          message: "an earlier entry has the same name in the connection profile",
          found: name,
          allowed: "each caName, or each host without a caName, once",
          remedy: "set a different caName, or describe the server only in the entry that enrolls new users",
        });
      }),
    ),
};

/** An update with 500 users took 5.4 GB of memory, and a preview 30 s of CPU time. */
const mostUsers = 50;

export const manyUsers: Rule<FabricStack> = {
  id: "many-users",
  severity: "warning",
  holds: `an organisation should list at most ${mostUsers} users`,
  source: "project rule: each user has three or more Pulumi resources, and joins and leaves by an update",
  check: ({ fabric }, at) =>
    Object.entries(fabric.organizations)
      .filter(([, { users }]) => users.length > mostUsers)
      .map(([organization, { users }]) =>
        at(["fabric", "organizations", organization, "users"], {
          message: "every listed user makes each preview and update slower and larger",
          found: `${users.length} users`,
          allowed: `at most ${mostUsers}`,
          remedy: `deploy Fabric CA with fabric.organizations.${organization}.fabricCa: SERVER, where users enrol without an update (docs/guides/fabric-ca.md)`,
        }),
      ),
};

export const fabricCaWithoutPeers: Rule<FabricStack> = {
  id: "fabric-ca-peers",
  severity: "error",
  holds: "an organisation with a `fabricCa` must have a peer",
  source: "project rule: only such an organisation has channels and a connection profile for its clients",
  check: ({ fabric }, at) =>
    Object.entries(fabric.organizations).flatMap(([name, { fabricCa, peers }]) =>
      fabricCa && Object.keys(peers).length === 0
        ? at(["fabric", "organizations", name, "fabricCa"], {
            message: `${name} has no peer, so its clients could use no channel`,
            found: fabricCa.server,
            allowed: "a Fabric CA in an organisation with peers",
            remedy: "remove the key",
          })
        : [],
    ),
};
