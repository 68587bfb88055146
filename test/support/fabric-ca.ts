import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { run } from "../../src/runtime/process.js";

/** The directory with `fabric-ca-server` and `fabric-ca-client`. */
export const fabricCaPrograms = process.env.CONSORTIUM_FABRIC_CA_PROGRAMS ?? "";

/** Starts the real Fabric CA with TLS, on a loopback port. */
export async function startFabricCa() {
  const folder = await mkdtemp(join(tmpdir(), "consortium-fabric-ca-"));
  const options =
    "-b registrar:secret --address 127.0.0.1 --port 17054 --ca.name users --tls.enabled --csr.hosts 127.0.0.1";
  const server = spawn(join(fabricCaPrograms, "fabric-ca-server"), ["start", ...options.split(" ")], {
    cwd: folder,
    env: { FABRIC_CA_SERVER_OPERATIONS_LISTENADDRESS: "127.0.0.1:0" },
    stdio: ["ignore", "ignore", "pipe"],
  });
  const exited = once(server, "exit");
  const log: string[] = [];
  await new Promise((resolve, reject) => {
    createInterface({ input: server.stderr }).on("line", (line) =>
      line.includes("Listening on https") ? resolve(line) : log.push(line),
    );
    exited.then(() => reject(new Error(`Fabric CA did not start: ${log.at(-1)}`)), reject);
  });
  return {
    version: /Server Version: (\S+)/.exec(log.join("\n"))?.[1],
    /** Its entry in `clientCas`. */
    entry: { certificateFile: join(folder, "ca-cert.pem"), url: "https://127.0.0.1:17054", caName: "users" },
    /** Returns the registrar, which finds the server only through an exported SDK bundle. */
    async registrar(bundle: string) {
      const { url, caName } = JSON.parse(await readFile(join(bundle, "connection.json"), "utf8"))
        .certificateAuthorities.users;
      const client = (user: string, line: string) =>
        run([
          join(fabricCaPrograms, "fabric-ca-client"),
          ...line.split(" "),
          ...["--home", join(folder, user), "--url", url.replace("//", `//${user}:secret@`)],
          ...["--caname", caName, "--tls.certfiles", join(bundle, "ca/tlsca.pem")],
        ]);
      await client("registrar", "enroll");
      return {
        async enroll(name: string, type: string) {
          await client("registrar", `register --id.name ${name} --id.secret secret --id.type ${type}`);
          await client(name, "enroll");
          const read = async (part: string) => {
            const directory = join(folder, name, "msp", part);
            return readFile(join(directory, ...(await readdir(directory))), "utf8");
          };
          return { name, certificate: await read("signcerts"), key: await read("keystore") };
        },
        /** @returns the path of the CRL */
        async revoke(name: string) {
          await client("registrar", `revoke -e ${name}`);
          await client("registrar", "gencrl");
          return join(folder, "registrar/msp/crls/crl.pem");
        },
      };
    },
    async close() {
      server.kill();
      await exited;
      await rm(folder, { recursive: true });
    },
  };
}
