import { readFile, writeFile } from "node:fs/promises";
import { z } from "zod";
import { cachePath } from "../../../src/runtime/checkout.js";
import { Deadline, pollUntil } from "../../../src/runtime/poll.js";
import { tryRun } from "../../../src/runtime/process.js";
import { imageIndex } from "../images/build.js";
import { imageGroups } from "../images/catalog.js";
import { diskOf } from "./folder.js";
import { findMachineProcesses } from "./power.js";

/** Imports the lab's Kubernetes images that a node is missing. */
export async function importImages(node: string): Promise<void> {
  const record = `${diskOf(node)}.images.json`;
  const there = z
    .record(z.string(), z.string())
    .parse(JSON.parse(await readFile(record, "utf8").catch(() => "{}")));
  for (const { name, file, tag, id } of await imageIndex()) {
    if (there[tag] === id || !imageGroups.kubernetes.some((image) => image.name === name)) continue;
    await importArchive(node, cachePath("images", file));
    there[tag] = id;
    await writeFile(record, JSON.stringify(there));
  }
}

/** Imports an image archive into a node. Retries until its containerd responds. */
export async function importArchive(node: string, archive: string): Promise<void> {
  await pollUntil(new Deadline(120), `${archive} on ${node}`, async () => {
    const [process] = await findMachineProcesses(node);
    if (process === undefined) return { observed: "the node is off" };
    // The containerd socket is in the node's mount namespace.
    const socket = `--address=/proc/${process}/root/run/containerd/containerd.sock`;
    // Unpack on first use, because most nodes run only a few of the images.
    const line = ["ctr", socket, "--namespace=k8s.io", "images", "import", "--no-unpack", archive] as const;
    const { code, stderr } = await tryRun(line, { timeoutSeconds: 120 });
    return code === 0 ? { done: undefined } : { observed: stderr.trim() };
  });
}
