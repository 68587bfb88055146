/**
 * Runs the planned start script and configuration of a Fabric CA on loopback. The server is a stub. With
 * `CONSORTIUM_FABRIC_CA_PROGRAMS`, the same tests also run against the real server.
 */

import { type ChildProcess, spawn } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { afterEach, beforeAll, describe, expect, test, vi } from "vitest";
import { programEntry } from "../../dev/lab/images/program.js";
import { CaClient } from "../../src/actions/fabric/ca/client.js";
import { compareRevocations } from "../../src/actions/fabric/ca/revocations.js";
import { type CaServerSpec, connectCa, openCa } from "../../src/actions/fabric/ca/server.js";
import { tlsOver } from "../../src/actions/tls-over.js";
import { summarize } from "../../src/protocols/formats/certificate-summary.js";
import * as runtimes from "../../src/runtime/create-runtime.js";
import { run, tryRun } from "../../src/runtime/process.js";
import type { Runtime, ServiceHandle } from "../../src/runtime/runtime.js";
import {
  type CaLogin,
  registrarLogin,
  registryConfig,
  stackLogin,
} from "../../src/topology/fabric/plan/fabric-ca.js";
import { material } from "../../src/topology/fabric/plan/material.js";
import { connectionProfile } from "../../src/topology/fabric/plan/profile.js";
import { registrarBundle } from "../../src/topology/fabric/plan/registrar-bundle.js";
import type { FabricCaRevocation, PlanWithFabric } from "../../src/topology/fabric/plan/types.js";
import { traitsOf } from "../../src/topology/networks.js";
import { planNetwork } from "../../src/topology/plan/plan.js";
import { serverIdentity } from "../support/actions/images/certificates.js";
import { clientCa } from "../support/fabric-ca/keys.js";
import { fabricCaPrograms } from "../support/fabric-ca.js";
import { referenceStack, settingsOf } from "../support/topology/stack.js";

const name = "fabric-ca.org1.example.com";
/** The address of its server, at which clients reach it. */
const address = "127.0.0.2";
const registrar = registrarLogin("0123456789abcdefghijABCDEFGHIJ01");
const ca = clientCa();
const stubDirectory = mkdtempSync(join(tmpdir(), "fabric-ca-stub-"));
const tls = await serverIdentity(name, address);

beforeAll(async () => {
  const { content } = Object(await programEntry("", "test/support/fabric-ca/stub-server.ts"));
  writeFileSync(join(stubDirectory, "stub.mjs"), content);
  const script = `#!/bin/sh\nexec ${process.execPath} ${stubDirectory}/stub.mjs "$@"\n`;
  writeFileSync(join(stubDirectory, "fabric-ca-server"), script, { mode: 0o755 });
});

async function dial(host: string, port: number) {
  const socket = connect({ host, port });
  await once(socket, "connect");
  return socket;
}

/** A planned Fabric CA whose container is a process, with its absolute paths below a temporary directory. */
class Container {
  readonly root = mkdtempSync(join(tmpdir(), "fabric-ca-"));
  readonly plan: PlanWithFabric;
  readonly spec: CaServerSpec;
  readonly #programs: string;
  #child: ChildProcess | undefined;
  log = "";

  constructor(programs: string, port: number) {
    const input = referenceStack();
    Object.assign(input.servers?.p1 ?? {}, { address });
    Object.assign(input.fabric.organizations?.Org1 ?? {}, { fabricCa: { server: "p1", port } });
    this.plan = planNetwork(settingsOf(input), { stack: "test" }) as PlanWithFabric;
    this.#programs = programs;
    const server = this.plan.servers[0] ?? expect.unreachable();
    const { certificate } = ca;
    this.spec = {
      organization: "Org1",
      certificate,
      recorded: [],
      service: this.#service,
      server,
      tlsCas: tls.caCertificate,
    };
    const contents = {
      [material.registry("Org1")]: registryConfig(registrar, stackLogin(ca.key)),
      [material.clientCa("Org1")]: certificate,
      [material.clientCaKey("Org1")]: ca.key,
      [material.tlsCertificate(name)]: tls.certificate,
      [material.tlsKey(name)]: tls.key,
    };
    for (const { path, source } of this.#service.files) {
      mkdirSync(dirname(this.#rooted(path)), { recursive: true });
      writeFileSync(
        this.#rooted(path),
        source.kind === "text" ? this.#rooted(source.text) : (contents[source.name] ?? ""),
      );
    }
    for (const path of [this.volume, join(this.root, "tmp")]) mkdirSync(path, { recursive: true });
    vi.spyOn(runtimes, "withRuntime").mockImplementation((work) => work(this.runtime, undefined as never));
  }

  get #service() {
    return this.plan.services.find((one) => one.name === name) ?? expect.unreachable();
  }

  #rooted = (text: string) =>
    text.replace(/\/(etc\/hyperledger|var\/hyperledger|tmp)\/fabric-ca\b/g, `${this.root}$&`);

  get volume(): string {
    return this.#rooted(this.#service.volumes[0]?.path ?? "");
  }

  readonly runtime: Runtime = {
    to: async () =>
      ({
        state: async () => ({ status: this.#child?.exitCode === null ? "running" : "exited", restarts: 0 }),
        run: ([program = "", ...args]) => tryRun([program, ...args.map(this.#rooted)]),
        dial,
        lastLines: async () => this.log,
      }) satisfies Partial<ServiceHandle> as unknown as ServiceHandle,
  };

  async start(): Promise<void> {
    const {
      command: [program = "", ...args],
      env,
      ports,
    } = this.#service;
    this.#child = spawn(program, args.map(this.#rooted), {
      env: {
        FABRIC_CA_HOME: this.#rooted(env.FABRIC_CA_HOME ?? ""),
        PATH: `${this.#programs}:/usr/bin:/bin`,
      },
      stdio: ["ignore", "ignore", "pipe"],
    });
    this.#child.stderr?.on("data", (chunk) => {
      this.log += chunk;
    });
    const listens = async () => {
      (await Promise.any([address, "127.0.0.1"].map((host) => dial(host, ports[0]?.port ?? 0)))).destroy();
    };
    await vi.waitFor(listens, { timeout: 50_000, interval: 200 }).catch(() => expect.unreachable(this.log));
  }

  async stop(): Promise<void> {
    if (this.#child?.kill()) await once(this.#child, "close");
  }

  open = (recorded: readonly FabricCaRevocation[] = []) =>
    openCa.run({ ...this.spec, recorded }, ca, undefined, () => []);

  async compare(recorded: readonly FabricCaRevocation[] = []) {
    const spec = { ...this.spec, recorded };
    return compareRevocations((await connectCa(spec, ca, this.runtime)).client, spec);
  }

  /** Enrolls as an application does. */
  enroll = (login: CaLogin) =>
    CaClient.enroll(
      async () =>
        tlsOver(await dial(address, this.#service.ports[0]?.port ?? 0), name, { ca: tls.caCertificate }),
      login,
    );

  /** Saves the volume as a backup does. @returns a function that restores it, and starts the container */
  async backUp(): Promise<() => Promise<void>> {
    const saved = join(this.root, "backup");
    await this.stop();
    cpSync(this.volume, saved, {
      recursive: true,
      filter: (path) => !traitsOf("fabric-ca").unsaved?.includes(basename(path)),
    });
    await this.start();
    return async () => {
      await this.stop();
      rmSync(this.volume, { recursive: true });
      cpSync(saved, this.volume, { recursive: true });
      await this.start();
    };
  }
}

let container: Container;

async function deploy(programs: string) {
  const free = createServer().listen(0, address);
  await once(free, "listening");
  // The operations port is at a fixed distance above it.
  container = new Container(programs, Math.min((free.address() as AddressInfo).port, 62_000));
  free.close();
  await container.start();
  await container.open();
  const admin = await container.enroll(registrar);
  const register = async (id: string) => ({ name: id, password: await admin.register(id) });
  return { admin, register };
}

afterEach(async () => {
  await container.stop();
  vi.restoreAllMocks();
});

const serialOf = ({ identity }: CaClient) => summarize(identity.certificate).serial;

describe.each([
  { server: "a stub of Fabric CA", programs: stubDirectory },
  ...(fabricCaPrograms ? [{ server: "Fabric CA", programs: fabricCaPrograms }] : []),
])("with $server,", { timeout: 300_000 }, ({ programs }) => {
  test("a restored CA serves no client until it has the later revocations again", async () => {
    const { admin, register } = await deploy(programs);
    expect(await container.compare()).toEqual({ added: [], hasLost: false });
    const [ann, bob, cy, dan] = await Promise.all(["ann, of sales", "bob", "cy", "dan"].map(register));
    const anns = [await container.enroll(ann), await container.enroll(ann)];
    const lostKey = await container.enroll(cy);
    const keptKey = await container.enroll(cy);
    await container.enroll(dan);
    const restore = await container.backUp();

    // The backup lacks ann's third certificate, bob's only one, and eve.
    const eve = await register("eve");
    anns.push(await container.enroll(ann));
    const later = [await container.enroll(bob), await container.enroll(eve)];
    for (const { name: id } of [ann, bob, eve]) await admin.revoke({ id });
    const aki =
      new X509Certificate(ca.certificate).raw.toString("hex").match(/551d0e04160414(.{40})/)?.[1] ?? "";
    await admin.revoke({ serial: serialOf(lostKey), aki });
    const { added } = await container.compare();
    expect(added.toSorted((a, b) => a.identity.localeCompare(b.identity))).toEqual(
      [
        { identity: ann.name, serials: anns.map(serialOf).sort(), endsIdentity: true },
        { identity: "bob", serials: [serialOf(later[0])], endsIdentity: true },
        { identity: "cy", serials: [serialOf(lostKey)] },
        { identity: "eve", serials: [serialOf(later[1])], endsIdentity: true },
      ].map((one) => ({
        ...one,
        ca: expect.any(String),
        date: expect.any(String),
        organization: "Org1",
        isPending: true,
      })),
    );
    expect(await container.compare(added)).toEqual({ added: [], hasLost: false });

    await restore();
    await expect(container.enroll(ann)).rejects.toThrow("ECONNREFUSED");
    expect(await container.compare(added)).toEqual({ added: [], hasLost: true });
    await container.open(added);
    for (const one of [ann, bob, eve])
      await expect(container.enroll(one)).rejects.toThrow("Authentication failure");
    await expect(register("eve")).rejects.toThrow("already registered");
    const revoked = (await connectCa(container.spec, ca, container.runtime)).client;
    expect(
      (await compareRevocations(revoked, container.spec)).added.flatMap(({ serials }) => serials).sort(),
    ).toEqual([anns[0], anns[1], lostKey].map(serialOf).sort());
    expect(serialOf(await container.enroll(cy))).not.toBe(serialOf(keptKey));
    await container.enroll(dan);

    // After a reboot, nobody has to open it.
    await container.stop();
    await container.start();
    await container.enroll(dan);
    expect(readdirSync(container.volume).sort()).toEqual([
      ".consortium-open",
      expect.stringMatching(/^\w{16}\.db$/),
    ]);
    for (const { password } of [registrar, stackLogin(ca.key)]) expect(container.log).not.toContain(password);
  });

  test("a CA with a new key knows no user of the earlier one, whose volume it has", async () => {
    const ann = await (await deploy(programs)).register("ann");
    await container.stop();
    const { certificate, key } = clientCa();
    writeFileSync(join(container.root, "etc/hyperledger/fabric-ca/ca.crt"), certificate);
    writeFileSync(join(container.root, "etc/hyperledger/fabric-ca/ca.key"), key);
    await container.start();
    await container.enroll(registrar);
    await expect(container.enroll(ann)).rejects.toThrow("Authentication failure");
  });
});

// The stub has no rules for these requests.
describe.runIf(fabricCaPrograms)("with Fabric CA and its client,", { timeout: 300_000 }, () => {
  test("the exported registrar registers and revokes clients, and nothing else", async () => {
    await deploy(fabricCaPrograms);
    const home = join(container.root, "registrar");
    const [organization] = container.plan.networks.fabric.organizations;
    const profile = connectionProfile(container.plan, organization, {
      peers: { Org1: tls.caCertificate },
      orderers: "",
    });
    for (const [path, content] of Object.entries(registrarBundle(profile, name, registrar))) {
      mkdirSync(dirname(join(home, path)), { recursive: true });
      writeFileSync(join(home, path), content);
    }
    const client = (line: string) =>
      run([join(fabricCaPrograms, "fabric-ca-client"), ...line.split(" ")], {
        env: { FABRIC_CA_CLIENT_HOME: home },
      });
    const url = `${profile.certificateAuthorities?.[name]?.url}`.replace("//", "//ann:secret@");
    await client("enroll");
    await client("register --id.name ann --id.secret secret --id.attrs role=buyer:ecert");
    await client(
      `enroll --url ${url} --home ${container.root}/ann --tls.certfiles ${home}/ca/tlsca.pem --csr.names OU=admin`,
    );
    const { subject } = new X509Certificate(readFileSync(join(container.root, "ann/msp/signcerts/cert.pem")));
    expect(subject.match(/OU=\w+/g)).toEqual(["OU=client"]);

    const stack = stackLogin(ca.key).name;
    for (const line of [
      ...["admin", "peer", "orderer", "consortium"].flatMap((type) => [
        `register --id.name boss --id.type ${type}`,
        `identity add boss --type ${type}`,
        `identity modify ann --type ${type}`,
        `identity modify ${registrar.name} --type ${type}`,
      ]),
      ...[
        "hf.Registrar.Roles=admin",
        "hf.Registrar.Roles=*",
        "hf.IntermediateCA=true",
        "hf.AffiliationMgr=true",
        "hf.Type=admin",
      ].flatMap((attribute) => [
        `register --id.name boss --id.attrs ${attribute}`,
        `identity modify ${registrar.name} --attrs ${attribute}`,
      ]),
      "register --id.name boss --id.affiliation admin",
      "affiliation add admin",
      `enroll --url ${url} --mspdir ${container.root}/boss --enrollment.profile ca`,
      `revoke --revoke.name ${stack}`,
      `identity modify ${stack} --secret mine`,
    ])
      await expect(client(line), line).rejects.toThrow(/Authorization failure/);
    expect(existsSync(join(container.root, "boss/signcerts/cert.pem"))).toBe(false);

    await client("revoke --revoke.name ann");
    expect((await container.compare()).added).toMatchObject([{ identity: "ann", endsIdentity: true }]);
  });
});
