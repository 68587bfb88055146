import { createReadStream } from "node:fs";
import { docker } from "../../../dev/lab/docker.js";
import { containerOf, currentLab } from "../../../dev/lab/lab.js";
import { nodeBinary } from "../../../src/topology/fisco/plan/node.js";
import { onHost } from "./hosts.js";

/** What a FISCO BCOS node image contains. */
export interface NodeImage {
  readonly version: string;
  /** As fault results name it. */
  readonly program: string;
  /** One line for a report, which distinguishes the stub from a real node. */
  readonly description: string;
}

/** Runs `fisco-bcos -v` from an archive on a lab host, and removes the image again. */
export async function inspectNodeImage(archive: string, host: string): Promise<NodeImage> {
  const loaded = await docker(["exec", "-i", containerOf(currentLab(), host), "docker", "load", "--quiet"], {
    stdin: createReadStream(archive),
  });
  const image = /Loaded image(?: ID)?: (\S+)/.exec(loaded)?.[1];
  const printed = await onHost(
    host,
    `docker run --rm --network none --entrypoint ${nodeBinary} ${image} -v
docker image inspect --format 'Image : {{.Id}}' ${image}; docker rmi ${image} >/dev/null`,
  );
  const field = (name: string) => new RegExp(`^${name}\\s*: (.+)`, "m").exec(printed)?.[1]?.trim();
  const version = field("FISCO BCOS Version");
  if (version === undefined) throw new Error(`${archive}: ${nodeBinary} -v prints no version: ${printed}`);
  const kind = printed.includes("stub") ? "the stub of" : "a real node of";
  const program = `${printed.includes("stub") ? "stub of " : ""}FISCO BCOS ${version}`;
  return {
    version,
    program,
    description: `${kind} FISCO BCOS ${version}, image ${field("Image")?.slice(0, 19)}`,
  };
}
