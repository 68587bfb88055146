import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { encodeCall, precompiled, Values } from "../fisco/abi.js";
import { type ChannelClient, ReceiptTimeout } from "../fisco/channel-client.js";
import { type CnsEntry, cnsAddress, encodeInsert } from "../fisco/cns.js";
import { notAuthorized } from "../fisco/permissions.js";

/** The context of a console command. */
export interface ConsoleContext {
  readonly client: ChannelClient;
  /** Console directory. */
  readonly folder: string;
  /** Seconds to wait for a receipt. */
  readonly receiptSeconds: number;
}

const ids = z.array(z.string());

/** Runs one command line and returns its output or error text. Returns undefined for `quit`. */
export async function command(location: ConsoleContext, line: string): Promise<string | undefined> {
  const [name = "", ...args] = line.trim().split(/\s+/);
  try {
    switch (name) {
      case "":
        return "";
      case "quit":
      case "q":
      case "exit":
        return undefined;
      case "getBlockNumber":
        return `${Number(await location.client.rpc("getBlockNumber", []))}\n`;
      case "getPbftView":
        return `${Number(await location.client.rpc("getPbftView", []))}\n`;
      case "getSealerList":
        return list(ids.parse(await location.client.rpc("getSealerList", [])));
      case "getObserverList":
        return list(ids.parse(await location.client.rpc("getObserverList", [])));
      case "deployByCNS":
        return await deploy(location, args);
      case "queryCNS":
        return await query(location, args);
      case "removeNode":
        return await removeNode(location, args);
      default:
        return `Undefined command: "${line.trim()}". Try "help".\n`;
    }
  } catch (error) {
    if (error instanceof ReceiptTimeout)
      return `deploy contract for ${args[0]} failed!\nreturn message: ${error.message}\nreturn code:${error.code}\n`;
    return `${error instanceof Error ? error.message : String(error)}\n`;
  }
}

async function deploy(
  { client, folder, receiptSeconds }: ConsoleContext,
  args: readonly string[],
): Promise<string> {
  const [given, version, ...parameters] = args;
  if (given === undefined || version === undefined)
    return "Expected at least 2 arguments: contractName contractVersion\n";
  if (parameters.length > 0) return "The stub does not support constructor parameters\n";
  if (version.length > 40) return `ContractVersion should be a string of 1 to 40 letters: ${version}\n`;
  const name = given.replace(/\.sol$/, "");
  const file = join(folder, "contracts", "solidity", `${name}.sol`);
  if (!existsSync(file)) return `There is no ${name}.sol in the directory of contracts/solidity\n`;
  const text = readFileSync(file, "utf8");
  if (!new RegExp(`\\bcontract\\s+${name}\\b`).test(text)) return `${name}.sol has no contract ${name}\n`;
  if ((await client.names(name, version)).length > 0)
    return `The version "${version}" of contract "${name}" already exists!\n`;
  const deployed = await client.send(
    { to: "", data: `0x${Buffer.from(text).toString("hex")}` },
    receiptSeconds,
  );
  const data = encodeInsert({
    name,
    version,
    address: deployed.contractAddress,
    abi: "[]",
  });
  const registered = await client.send({ to: cnsAddress, data }, receiptSeconds);
  const code = new Values(registered.output).number(0);
  if (code !== 1) return result(code, "The contract name and version already exist");
  return (
    `transaction hash: ${deployed.transactionHash}\ncontract address: ${deployed.contractAddress}\n` +
    `{\n    "code":1,\n    "msg":"Success"\n}\n`
  );
}

async function removeNode(
  { client, receiptSeconds }: ConsoleContext,
  [id]: readonly string[],
): Promise<string> {
  if (id === undefined) return "Expected 1 argument: nodeId\n";
  const data = encodeCall("remove(string)", id);
  const code = new Values(
    (await client.send({ to: precompiled(0x1003), data }, receiptSeconds)).output,
  ).number(0);
  return result(code, code >= 0 ? "Success" : code === notAuthorized ? "Permission denied" : "Failed");
}

function result(code: number, message: string): string {
  return `{\n    "code":${code},\n    "msg":"${message}"\n}\n`;
}

async function query({ client }: ConsoleContext, [given, version]: readonly string[]): Promise<string> {
  if (given === undefined) return "Expected at least 1 argument: contractName\n";
  const entries = await client.names(given.replace(/\.sol$/, ""), version);
  return namesText(entries);
}

const rule = "-".repeat(93);

/** Renders the output of `queryCNS`. */
export function namesText(entries: readonly Pick<CnsEntry, "version" | "address">[]): string {
  const rows = entries.map(
    ({ address, version }) => `* contract address: ${address}\n* contract version: ${version}`,
  );
  return `${rule}\n${rows.join(`\n${rule}\n`) || "Empty set."}\n${rule}\n`;
}

function list(items: readonly string[]): string {
  return items.length === 0 ? "[]\n" : `[\n${items.map((item) => `    ${item}`).join(",\n")}\n]\n`;
}
