import type { ServerImage, ServerImages } from "../../operations/inspect/images-read.js";
import { selectionHelp, selectServices, servicesArgument } from "../../operations/selection.js";
import { openStack } from "../../operations/stack/open.js";
import { operationsOf } from "../../operations/target.js";
import { sizeText } from "../../operations/text/size.js";
import { type Cell, type Paint, plain, table } from "../../operations/text/table.js";
import type { Plan } from "../../topology/plan/model/plan.js";
import type { PlannedService } from "../../topology/plan/model/service.js";
import type { CliCommand, ParentCommand } from "../command.js";
import { exportImages } from "../images/export.js";
import { pin } from "../images/pin.js";
import { imageCommands } from "../networks.js";
import { reportUnanswered } from "../output/unreachable.js";

const details = `
Shows each container's configured image name, repository digest, image ID, architecture and size. The sum of the sizes
can exceed the disk usage, because services share images and images share layers.
${selectionHelp}

Examples:
  npx consortium images list --stack prod
  npx consortium images list --stack prod 'role:peer' --json | jq '.[] | {service, id}'

Exit status:
  0  success
  2  a server could not be queried`;

/** The image of one container, or of a planned container that is missing. */
export interface ImageRow extends Partial<Omit<ServerImage, "id">> {
  readonly server: string;
  /** Planned name; undefined for a container that is not in the plan. */
  readonly service?: string;
  readonly container: string;
  /** The image in the plan: a name from the image catalogue, or an image reference. */
  readonly planned?: string;
  /** ID of the container's image; undefined if the container is missing or its server is unreachable. */
  readonly id?: string;
}

const list: CliCommand = {
  name: "list",
  summary: "List container images",
  description: "List the images of the stack's containers on all servers.",
  details,
  needs: "stack",
  configure: (command) => command.argument(...servicesArgument),
  json: "print the images as a JSON array, with sizes in bytes",
  async run({ stackRef, paint }, patterns: readonly string[]) {
    const plan = await openStack(stackRef).deployed();
    const services = selectServices(plan, patterns);
    const { held, unreachable } = await operationsOf(plan).listImages(services);
    const rows = imageRows(plan, services, held, patterns.length === 0 ? "all" : "selected");
    return { report: rows, text: imagesText(rows, paint), ...reportUnanswered(unreachable) };
  },
};

export const images: ParentCommand = {
  name: "images",
  summary: "List, pin or export container images",
  details: `
Examples:
  npx consortium images list --stack prod
  npx consortium images pin --stack prod
  npx consortium images export --stack prod archives`,
  subcommands: [list, pin, exportImages, ...imageCommands],
};

/** Returns the services' images in plan order. `all` adds the images of unplanned containers. */
export function imageRows(
  plan: Pick<Plan, "services">,
  services: readonly PlannedService[],
  held: ReadonlyMap<string, ServerImages>,
  which: "all" | "selected",
): ImageRow[] {
  const imageOf = (server: string, container: string) => {
    const id = held.get(server)?.containers.get(container);
    return id === undefined ? {} : { ...held.get(server)?.images.get(id), id };
  };
  const rows = services.map(
    ({ name, server, container, image }): ImageRow => ({
      server,
      service: name,
      container,
      planned: image,
      ...imageOf(server, container),
    }),
  );
  if (which === "selected") return rows;
  const planned = new Set(plan.services.map(({ server, container }) => `${server} ${container}`));
  const others = [...held].flatMap(([server, { containers }]) =>
    [...containers.keys()]
      .filter((container) => !planned.has(`${server} ${container}`))
      .map((container): ImageRow => ({ server, container, ...imageOf(server, container) })),
  );
  return [...rows, ...others];
}

/** Formats the images as a table. */
export function imagesText(rows: readonly ImageRow[], paint: Paint = plain): string {
  const lines = rows.map((row): Cell[] => [
    row.service ?? `${row.container} (not planned)`,
    row.server,
    nameOf(row),
    short(row.digests?.[0]?.split("@")[1]),
    short(row.id),
    row.architecture ?? "-",
    row.bytes === undefined ? "-" : sizeText(row.bytes),
  ]);
  return `${table([["SERVICE", "SERVER", "IMAGE", "DIGEST", "ID", "ARCH", "SIZE"], ...lines], { paint }).join("\n")}\n`;
}

function nameOf({ planned, digests = [], tags = [] }: ImageRow): string {
  return (planned ?? tags[0] ?? digests[0] ?? "-").replace(/@sha256:.*$/, "");
}

function short(digest: string | undefined): string {
  return digest === undefined ? "-" : digest.replace(/^sha256:/, "").slice(0, 12);
}
