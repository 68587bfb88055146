import { execFileSync } from "node:child_process";
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { referenceStack, settingsOf } from "../../../test/support/topology/stack.js";
import { planNetwork } from "../../topology/plan/plan.js";
import { inspectionScript, parseInspection } from "./server-inspection.js";

const plan = planNetwork(settingsOf(referenceStack()), { stack: "dev" });
const services = plan.services.filter(({ server }) => server === "p1");
const certificates = join(import.meta.dirname, "../../../test/support/protocols/blocks/certificates");
const tlsCa = readFileSync(join(certificates, "Org1MSP-tlsca.pem"));

const running = `container {"Name":"/dev-peer0.org1.example.com","State":{"Status":"running","Running":true,"OOMKilled":false,"ExitCode":0,"StartedAt":"2025-06-01T10:00:00.123456789Z"},"RestartCount":2,"Image":"sha256:ab","Config":{"Labels":{"consortium.service":"peer0.org1.example.com","consortium.role":"peer"}}}`;
const exited = `container {"Name":"/dev-admin","State":{"Status":"exited","Running":false,"OOMKilled":true,"ExitCode":137,"Error":"no space left on device","StartedAt":"2025-06-01T10:00:00Z","Health":{"Status":"unhealthy"}},"RestartCount":0,"Image":"sha256:cd","Config":{"Labels":null}}`;

describe("parsing the inspection output", () => {
  test("container uptime is based on the server's clock", () => {
    // 2025-06-01T10:01:30Z
    expect(parseInspection(`now 1748772090\n${running}\n${exited}\n`).containers).toEqual([
      {
        name: "dev-peer0.org1.example.com",
        service: "peer0.org1.example.com",
        role: "peer",
        status: "running",
        restarts: 2,
        startedAt: "2025-06-01T10:00:00.123456789Z",
        upSeconds: 90,
        image: "sha256:ab",
      },
      {
        name: "dev-admin",
        status: "exited",
        health: "unhealthy",
        exitCode: 137,
        startProblem: "no space left on device",
        outOfMemory: true,
        restarts: 0,
        image: "sha256:cd",
      },
    ]);
  });

  test("each file system is listed once, with its volumes", () => {
    const printed = [
      "disk - 4194304 716800 83 /",
      "disk dev-kafka1-data 1048576 1024 100 /mnt/big data",
      "disk dev-orderer0-ledger 4194304 716800 83 /",
    ].join("\n");
    expect(parseInspection(printed).disks).toEqual([
      { path: "/", sizeKiB: 4194304, freeKiB: 716800, usedPercent: 83, volumes: ["dev-orderer0-ledger"] },
      {
        path: "/mnt/big data",
        sizeKiB: 1048576,
        freeKiB: 1024,
        usedPercent: 100,
        volumes: ["dev-kafka1-data"],
      },
    ]);
  });

  test("certificates are named as in the stack output", () => {
    const pem = tlsCa.toString("base64");
    const printed = [
      `certificate dev-peer0 Org1/tlsca ${pem}`,
      `certificate dev-peer0 peer0.org1.example.com/tls/cert ${pem}`,
      `certificate dev-peer0 peer0.org1.example.com/msp/cert ${pem}`,
      `certificate dev-node0 fisco/node/node0/certificate ${pem}`,
      `certificate dev-node0 fisco/channel-node/node0/certificate ${pem}`,
      `certificate dev-node0 fisco/chain/certificate ${pem}`,
      "certificate dev-peer0 Org1/ca ",
    ].join("\n");
    expect(parseInspection(printed).certificates.map(({ name }) => name)).toEqual([
      "tlsca.org1.example.com",
      "peer0.org1.example.com tls",
      "peer0.org1.example.com identity",
      "fisco node/node0",
      "fisco channel-node/node0",
      "fisco chain",
    ]);
  });

  test("a corrupt certificate is named in a warning, and the others are read", () => {
    const warnings = vi.spyOn(process.stderr, "write").mockReturnValue(true);
    onTestFinished(() => warnings.mockRestore());
    const corrupt = Buffer.from(String(tlsCa).replace("MII", "AAA"));
    const printed = [corrupt, tlsCa].map(
      (pem) => `certificate dev-peer0 Org1/tlsca ${pem.toString("base64")}`,
    );
    expect(parseInspection(printed.join("\n")).certificates).toHaveLength(1);
    expect(warnings.mock.calls.join()).toContain("dev-peer0: the certificate Org1/tlsca is corrupt");
  });

  test("an unresponsive Docker daemon is reported with its error", () => {
    expect(parseInspection("down Cannot connect to the Docker daemon \nnow 1748772090\n").engineProblem).toBe(
      "Cannot connect to the Docker daemon",
    );
  });

  test("an unexpected line is an error", () => {
    expect(() => parseInspection("sudo: a password is required")).toThrow(
      "unexpected line in the inspection output: sudo",
    );
  });
});

describe("the script", () => {
  let bin = "";

  beforeEach(() => {
    bin = mkdtempSync(join(tmpdir(), "look-"));
  });

  afterEach(() => {
    rmSync(bin, { recursive: true });
  });

  /** Runs the script on this machine with a `docker` stub. */
  function probe(docker: string) {
    writeFileSync(join(bin, "docker"), `#!/bin/sh\n${docker}\n`);
    chmodSync(join(bin, "docker"), 0o755);
    const script = inspectionScript(
      "dev",
      { dataRoot: "/nowhere/docker" },
      services,
      ["disks", "certificates"],
      bin,
    );
    return parseInspection(
      execFileSync("sh", ["-s"], {
        input: script,
        encoding: "utf8",
        env: { ...process.env, PATH: `${bin}:${process.env.PATH}` },
      }),
    );
  }

  test("finds containers, the disk of each volume, and the certificates of each node", () => {
    const {
      containers,
      disks,
      certificates: found,
      engineProblem,
    } = probe(`case "$1 $2" in
  "version "*) echo 24.0.7 ;;
  "ps "*) echo f1 ;;
  "container inspect") printf '%s\\n' '${running}' ;;
  "volume inspect") echo / ;;
  "cp "*) cd ${certificates}; tar -cf - Org1MSP-tlsca.pem ;;
esac`);
    expect(engineProblem).toBeUndefined();
    expect(containers.map(({ name }) => name)).toEqual(["dev-peer0.org1.example.com"]);
    expect(disks).toMatchObject([{ path: "/", volumes: ["dev-peer0.org1.example.com-ledger"] }]);
    expect(found.map(({ name }) => name)).toEqual([
      "tlsca.org1.example.com",
      "tlsca.org1.example.com",
      "peer0.org1.example.com identity",
      "tlsca.org1.example.com",
      "peer0.org1.example.com tls",
    ]);
  });

  test("reports the disk even if the Docker daemon does not respond", () => {
    const observed = probe(`echo "Cannot connect to the Docker daemon" >&2; exit 1`);
    expect(observed).toMatchObject({
      engineProblem: "Cannot connect to the Docker daemon",
      containers: [],
      certificates: [],
    });
    expect(observed.disks).toMatchObject([{ path: "/", volumes: [] }]);
  });
});
