import { randomBytes } from "node:crypto";
import { readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";
import { run } from "../../../src/runtime/process.js";
import { clusterFolder, kubeconfigFile } from "./folder.js";

/** The API server's address for pods: the first address of the Service range. */
const serviceAddress = "10.96.0.1";

/**
 * Generates the cluster's key, certificate and administrator token, which all components share. The kubeconfig is
 * written last and marks completion.
 */
export async function ensureCredentials(address: string): Promise<void> {
  if (await stat(kubeconfigFile).catch(() => undefined)) return;
  const certificate = join(clusterFolder, "cluster.crt");
  const names = `IP:${address},IP:${serviceAddress},DNS:kubernetes.default.svc,DNS:kubernetes.default`;
  await run([
    ...([
      "openssl",
      "req",
      "-x509",
      "-newkey",
      "ec",
      "-pkeyopt",
      "ec_paramgen_curve:P-256",
      "-noenc",
    ] as const),
    ...["-days", "3650", "-subj", "/CN=kubernetes-lab", "-addext", `subjectAltName=${names}`],
    ...["-keyout", join(clusterFolder, "cluster.key"), "-out", certificate],
  ]);
  const token = randomBytes(24).toString("hex");
  const secret = { mode: 0o600 };
  await writeFile(join(clusterFolder, "tokens.csv"), `${token},admin,admin,system:masters\n`, secret);
  await writeFile(kubeconfigFile, kubeconfig(address, await readFile(certificate, "utf8"), token), secret);
}

/** Renders a self-contained kubeconfig. */
function kubeconfig(address: string, certificate: string, token: string): string {
  const name = "consortium-lab";
  const ca = Buffer.from(certificate).toString("base64");
  return stringify({
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name, cluster: { server: `https://${address}:6443`, "certificate-authority-data": ca } }],
    users: [{ name, user: { token } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
    "current-context": name,
  });
}
