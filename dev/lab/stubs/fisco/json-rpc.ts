import type { RequestListener } from "node:http";

/** A JSON-RPC error response. */
export class RpcError extends Error {
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }

  /** Returns the response to the request `id`. */
  response(id: unknown): string {
    return JSON.stringify({ error: { code: this.code, message: this.message }, id, jsonrpc: "2.0" });
  }
}

/** Parses JSON. Returns undefined if the text is invalid. */
export function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Returns an HTTP handler that answers POST requests on any path. */
export function postHandler(answer: (request: string) => string | Promise<string>): RequestListener {
  return (incoming, outgoing) => {
    const pieces: Buffer[] = [];
    incoming.on("data", (piece: Buffer) => pieces.push(piece));
    incoming.on("end", async () => {
      const body = incoming.method === "POST" ? await answer(Buffer.concat(pieces).toString("utf8")) : "";
      outgoing.statusCode = incoming.method === "POST" ? 200 : 405;
      outgoing.setHeader("content-type", "application/json").end(body);
    });
  };
}
