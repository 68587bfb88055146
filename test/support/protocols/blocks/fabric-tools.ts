import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { SigningIdentity } from "../../../../src/protocols/fabric/blocks/policy/signature.js";
import { cachePath } from "../../../../src/runtime/checkout.js";

const folder = cachePath("tools", "bin");
const tool = (name: string) => join(folder, name);

/** Decodes a message to JSON with `configtxlator proto_decode`. */
export function decode(type: string, bytes: Uint8Array): unknown {
  return withTempDirectory((work) => {
    // Use files instead of standard streams: the tool opens /dev/stdin and /dev/stdout by name, which fails for sockets.
    const input = join(work, "message");
    const output = join(work, "json");
    writeFileSync(input, bytes);
    execFileSync(tool("configtxlator"), [
      "proto_decode",
      `--type=${type}`,
      `--input=${input}`,
      `--output=${output}`,
    ]);
    return JSON.parse(readFileSync(output, "utf8")) as unknown;
  });
}

/** Computes the update between two configurations with `configtxlator compute_update`. */
export function computeUpdate(channel: string, original: Uint8Array, updated: Uint8Array): Buffer {
  return withTempDirectory((work) => {
    const path = (name: string) => join(work, name);
    writeFileSync(path("original"), original);
    writeFileSync(path("updated"), updated);
    const files = ["original", "updated", "output"].map((name) => `--${name}=${path(name)}`);
    execFileSync(tool("configtxlator"), ["compute_update", `--channel_id=${channel}`, ...files], {
      stdio: "pipe",
    });
    return readFileSync(path("output"));
  });
}

/**
 * Runs `configtxgen` on a profile in `configtx.yaml` and returns the block or transaction.
 * @param programs directory of the binary. Default: the one that the setup script builds
 */
export function configtxgen(
  configtx: unknown,
  folders: Readonly<Record<string, Readonly<Record<string, string>>>>,
  args: (output: string) => readonly string[],
  programs = folder,
): Buffer {
  return withTempDirectory((work) => {
    // JSON is valid YAML.
    writeFileSync(join(work, "configtx.yaml"), JSON.stringify(configtx));
    for (const [folderName, files] of Object.entries(folders)) {
      for (const [name, content] of Object.entries(files)) {
        const path = join(work, folderName, name);
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, content);
      }
    }
    const output = join(work, "output");
    execFileSync(join(programs, "configtxgen"), ["-configPath", work, ...args(output)], { stdio: "pipe" });
    return readFileSync(output);
  });
}

/**
 * Generates an administrator with `cryptogen` and signs a channel update as that administrator with
 * `peer channel signconfigtx`. `peer channel update` sends the same envelope.
 */
export function signedByPeer(
  mspId: string,
  envelope: Uint8Array,
): { admin: SigningIdentity; signed: Buffer } {
  return withTempDirectory((work) => {
    const path = (...names: string[]) => join(work, ...names);
    const organization = { Name: mspId, Domain: "org", EnableNodeOUs: true };
    writeFileSync(path("crypto.yaml"), JSON.stringify({ PeerOrgs: [organization] }));
    writeFileSync(path("core.yaml"), JSON.stringify({ peer: { BCCSP: { Default: "SW" } } }));
    writeFileSync(path("update"), envelope);
    execFileSync(tool("cryptogen"), ["generate", `--config=${path("crypto.yaml")}`, `--output=${work}`], {
      stdio: "pipe",
    });
    const msp = path("peerOrganizations", "org", "users", "Admin@org", "msp");
    execFileSync(tool("peer"), ["channel", "signconfigtx", "-f", path("update")], {
      stdio: "pipe",
      env: { FABRIC_CFG_PATH: work, CORE_PEER_LOCALMSPID: mspId, CORE_PEER_MSPCONFIGPATH: msp },
    });
    const admin = {
      mspId,
      certificate: readFileSync(join(msp, "signcerts", "Admin@org-cert.pem"), "utf8"),
      privateKey: readFileSync(join(msp, "keystore", "priv_sk"), "utf8"),
    };
    return { admin, signed: readFileSync(path("update")) };
  });
}

function withTempDirectory<T>(use: (folder: string) => T): T {
  const work = mkdtempSync(join(tmpdir(), "fabric-tools-"));
  try {
    return use(work);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
