import { isUnknownAddress } from "../../protocols/formats/ipv4.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import { reservedMiB } from "../../topology/plan/needs.js";
import { sizeText } from "./size.js";
import { table } from "./table.js";

const mibText = (mib: number) => sizeText(mib * 1024 ** 2);

const usage = (show: (amount: number) => string, needed: number, declared: number | undefined) =>
  declared === undefined ? `needs ${show(needed)}` : `${show(needed)} of ${show(declared)}`;

/** Formats the planned services and resource needs, one line per server. */
export function serverSummary(plan: Plan): string {
  const rows = plan.servers
    .map((server) => ({
      server,
      services: plan.services.filter((service) => service.server === server.name),
    }))
    .filter(({ services }) => services.length > 0)
    .map(({ server, services }) => [
      server.name,
      isUnknownAddress(server.address) ? "unknown" : server.address,
      usage(String, server.needs.cpus, server.cpus),
      usage(mibText, server.needs.memoryMiB + reservedMiB(plan, server.name), server.memoryMiB),
      usage(mibText, server.needs.diskMiB, server.diskMiB),
      services.map(({ name, stableName = name }) => stableName).join(", "),
    ]);
  const title = `stack ${plan.stack}, tier ${plan.tier}, data ${plan.data}: ${plan.services.length} services on ${rows.length} servers`;
  const head = ["server", "address", "cpus", "memory", "disk", "services"];
  return [title, ...table([head, ...rows], { indent: "  " })].join("\n");
}
