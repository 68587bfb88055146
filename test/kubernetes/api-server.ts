import { spawn } from "node:child_process";
import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensurePrograms } from "../../dev/lab/kubernetes/programs.js";
import { Deadline, pollUntil } from "../../src/runtime/poll.js";
import { run, tryRun } from "../../src/runtime/process.js";
import { freePort } from "../support/runtime/ports.js";

/**
 * Starts a real API server with etcd on loopback, without controllers or nodes. Its directory holds `tls.crt`, `tls.key`
 * and `kubeconfig` with the context `bare`. The users `admin`, `ann` and `bob` have the tokens `NAME-token`.
 */
export async function startApiServer() {
  const { PROGRAMS, PACKAGES } = await ensurePrograms(() => {});
  const directory = await mkdtemp(join(tmpdir(), "api-server-"));
  const file = (name: string) => join(directory, name);
  const [client, peer, port] = await Promise.all([freePort(), freePort(), freePort()]);
  await run([
    "openssl",
    ..."req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=carol".split(" "),
    ...["-addext", "subjectAltName=IP:127.0.0.1", "-keyout", file("tls.key"), "-out", file("tls.crt")],
  ]);
  await writeFile(file("tokens"), "admin-token,admin,1,system:masters\nann-token,ann,2\nbob-token,bob,3\n");
  const etcd = {
    "data-dir": file("etcd"),
    "unsafe-no-fsync": true,
    "listen-client-urls": `http://127.0.0.1:${client}`,
    "advertise-client-urls": `http://127.0.0.1:${client}`,
    "listen-peer-urls": `http://127.0.0.1:${peer}`,
  };
  const apiServer = {
    "etcd-servers": etcd["listen-client-urls"],
    "bind-address": "127.0.0.1",
    "advertise-address": "127.0.0.1",
    "secure-port": port,
    "endpoint-reconciler-type": "none",
    "service-cluster-ip-range": "10.96.0.0/16",
    "tls-cert-file": file("tls.crt"),
    "tls-private-key-file": file("tls.key"),
    "client-ca-file": file("tls.crt"),
    "token-auth-file": file("tokens"),
    "authorization-mode": "RBAC",
    "service-account-issuer": "https://kubernetes.default.svc",
    "service-account-key-file": file("tls.crt"),
    "service-account-signing-key-file": file("tls.key"),
  };
  const start = (program: string, flags: object) =>
    spawn(
      program,
      Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
      { stdio: "ignore" },
    );
  const processes = [
    start(join(PACKAGES, "usr/bin/etcd"), etcd),
    start(join(PROGRAMS, "kube-apiserver"), apiServer),
  ];
  // With open watches, the API server takes a minute to exit on SIGTERM.
  const stop = () => processes.map((one) => one.kill("SIGKILL"));
  const cluster = { server: `https://127.0.0.1:${port}`, "certificate-authority": "tls.crt" };
  await writeFile(
    file("kubeconfig"),
    JSON.stringify({
      clusters: [{ name: "bare", cluster }],
      users: [{ name: "admin", user: { token: "admin-token" } }],
      "current-context": "bare",
      contexts: [{ name: "bare", context: { cluster: "bare", user: "admin" } }],
    }),
  );
  const kubectl = [join(PROGRAMS, "kubectl"), `--cache-dir=${file("cache")}`] as const;
  const admin = [...kubectl, `--kubeconfig=${file("kubeconfig")}`, "--context=bare"] as const;
  await pollUntil(new Deadline(240), "the API server", async () => {
    const { code, stderr } = await tryRun([...admin, "get", "--raw=/readyz"]);
    return code === 0 ? { done: undefined } : { observed: stderr };
  }).catch((error: unknown) => {
    stop();
    throw error;
  });
  const tls = { cert: await readFile(file("tls.crt"), "utf8"), key: await readFile(file("tls.key"), "utf8") };
  return { file, cluster, tls, kubectl, admin, stop };
}
