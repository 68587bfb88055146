import { readFile, writeFile } from "node:fs/promises";
import { z } from "zod";
import { attempt } from "../../hosts/process.js";
import { cached } from "../../ops/checkout.js";
import { Deadline, until } from "../../steps/fabric/wait.js";
import { imageIndex } from "../images/build.js";
import { imageGroups } from "../images/catalog.js";
import { diskOf } from "./folder.js";
import { processesOf } from "./power.js";

/** Gives a node the lab's images for Kubernetes that it does not have yet. */
export async function importImages(node: string): Promise<void> {
  const record = `${diskOf(node)}.images.json`;
  const there = z
    .record(z.string(), z.string())
    .parse(JSON.parse(await readFile(record, "utf8").catch(() => "{}")));
  for (const { name, file, tag, id } of await imageIndex()) {
    if (there[tag] === id || !imageGroups.kubernetes.some((image) => image.name === name)) continue;
    await importArchive(node, cached("images", file));
    there[tag] = id;
    await writeFile(record, JSON.stringify(there));
  }
}

/** Gives a node the image in an archive. Waits until its containerd answers. */
export async function importArchive(node: string, archive: string): Promise<void> {
  await until(new Deadline(120), `${archive} on ${node}`, async () => {
    const [process] = await processesOf(node);
    if (process === undefined) return { instead: "the node is off" };
    // Its containerd listens in its own file system.
    const socket = `--address=/proc/${process}/root/run/containerd/containerd.sock`;
    // Unpacked when first used: most nodes run few of them.
    const line = ["ctr", socket, "--namespace=k8s.io", "images", "import", "--no-unpack", archive] as const;
    const { code, stderr } = await attempt(line, { timeoutSeconds: 120 });
    return code === 0 ? { done: undefined } : { instead: stderr.trim() };
  });
}
