/** The files of the programs from which the product has copied keys or messages, in the versions that the tests pin. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { ensureCurrentPackage } from "../../dev/lab/current-packages.js";
import { ensurePrograms } from "../../dev/lab/kubernetes/programs.js";
import { ensureBackupTools } from "../../dev/tools/backup.js";
import { toolFolder } from "../../dev/tools/go-tools.js";
import { checkoutPath } from "../../src/runtime/checkout.js";

const quiet = () => {};
const inFolder = (folder: string, ...names: string[]) => names.map((name) => join(folder, name));

function library(name: string): string[] {
  const folder = checkoutPath("node_modules", name);
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return inFolder(folder, ...files.filter((file) => file.endsWith(".js")));
}

export const filesOf = {
  Alertmanager: async () =>
    inFolder(await ensureCurrentPackage("prometheus-alertmanager", quiet), "usr/bin/prometheus-alertmanager"),
  Docker: async () =>
    inFolder(await ensureCurrentPackage("engine", quiet), "usr/sbin/dockerd", "usr/bin/docker"),
  Fabric: async () => inFolder(toolFolder, "peer", "orderer"),
  "grpc-js": async () => library("@grpc/grpc-js/build/src"),
  Kubernetes: async () =>
    inFolder((await ensurePrograms(quiet)).PROGRAMS, "kube-apiserver", "kube-scheduler", "kubelet"),
  Pulumi: async () => inFolder(toolFolder, "pulumi"),
  restic: async () => inFolder(await ensureBackupTools(quiet), "restic"),
  ssh2: async () => library("ssh2/lib"),
  ws: async () => library("ws/lib"),
};
