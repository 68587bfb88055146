/** Reads nodes from a ZooKeeper server without TLS (the records are in ZooKeeper's `zookeeper.jute`). */

import type { Duplex } from "node:stream";
import { exchange } from "../../../runtime/exchange.js";
import { int32, type Reader, responseLength, responseTo } from "./kafka-wire.js";

const opCode = { getData: 4, getChildren: 8, closeSession: -11 } as const;

const noNode = -101;

const framed = (...fields: Buffer[]): Buffer => {
  const body = Buffer.concat(fields);
  return Buffer.concat([int32(body.length), body]);
};

/** Opens a new session: no version, no last transaction, a timeout, no ID, an empty password. */
const connectRequest = framed(Buffer.alloc(12), int32(30_000), Buffer.alloc(8), framed(Buffer.alloc(16)));

/** Sends one request for each path in a session of its own. A missing node has no reader. */
async function request(socket: Duplex, code: number, paths: readonly string[]) {
  const noWatch = Buffer.alloc(1);
  const requests = paths.map((path, at) =>
    framed(int32(at + 1), int32(code), framed(Buffer.from(path)), noWatch),
  );
  const close = framed(int32(paths.length + 1), int32(opCode.closeSession));
  let rest = await exchange(socket, Buffer.concat([connectRequest, ...requests, close]));
  return paths.map((path, at): Reader | undefined => {
    rest = rest.subarray(responseLength(rest));
    const read = responseTo(at + 1, rest);
    read.int64(); // the last transaction
    const error = read.int32();
    if (error !== 0 && error !== noNode) throw new Error(`ZooKeeper returned error ${error} for ${path}`);
    return error === 0 ? read : undefined;
  });
}

/** Returns the names of a node's children, and none if it is missing. @throws Error */
export async function readChildren(socket: Duplex, path: string): Promise<string[]> {
  const [read] = await request(socket, opCode.getChildren, [path]);
  return read?.array(() => read.longString() ?? "") ?? [];
}

/** Returns the content of each node, or undefined if it is missing. @throws Error */
export async function readContents(
  socket: Duplex,
  paths: readonly string[],
): Promise<(string | undefined)[]> {
  return (await request(socket, opCode.getData, paths)).map((read) => read?.longString());
}
