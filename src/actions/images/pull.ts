import type { Duplex } from "node:stream";
import { dockerSocket } from "../../runtime/docker/container.js";
import { bodyChunks, http, httpRequest, readBody, responseTo } from "../../runtime/exchange.js";
import { limits } from "../../runtime/limits.js";
import { Lines } from "../../runtime/lines.js";
import { messageOf } from "../../runtime/ssh/errors.js";
import { dial } from "../../runtime/ssh/index.js";
import { imageName } from "../../topology/plan/images/reference.js";
import type { Action } from "../action.js";
import { failureOf, messageIn, remedyFor, shownReason } from "./pull-errors.js";
import { authHeader, hostOf, loginFor, type PullLogin } from "./pull-login.js";
import type { PullImageSpec } from "./specs.js";

/**
 * Pulls an image unless the server has it. The Docker provider could, but it discards the progress messages, and the
 * engine reports every error after the first message among them.
 */
export const pullImage: Action<PullImageSpec, { readonly login?: PullLogin }> = {
  async run(spec, { login }) {
    await using connection = await dial(spec.server.ssh);
    await pull(() => connection.connectUnix(dockerSocket), spec, loginFor(spec.reference, login));
  },
};

/** @param connect opens a connection to the Docker API @throws Error with the engine's reason and a remedy */
export async function pull(
  connect: () => Promise<Duplex>,
  spec: PullImageSpec,
  login: PullLogin | undefined,
): Promise<void> {
  const { server, reference } = spec;
  const { status } = await http(await connect(), {
    path: `/images/${reference}/json`,
    headers: { Host: "docker" },
    seconds: limits.commandSeconds,
  });
  if (status === 200) return;
  try {
    await requestPull(await connect(), reference, login);
  } catch (error) {
    const reason = shownReason(messageOf(error), login);
    throw new Error(
      `server ${server.name} cannot pull ${reference}: ${reason}\nTo fix it, ${remedyOf(reason, spec, login)}. Then run pulumi up again`,
    );
  }
}

async function requestPull(socket: Duplex, reference: string, login: PullLogin | undefined): Promise<void> {
  // Without a tag, the engine would pull all tags.
  const name = imageName(reference);
  const tag = name?.digest ?? name?.tag ?? "";
  const request = httpRequest({
    method: "POST",
    path: `/images/create?${new URLSearchParams({ fromImage: reference, tag })}`,
    headers: { Host: "docker", ...authHeader(login) },
    createConnection: () => socket,
  }).end();
  const seconds = limits.pullSilenceSeconds;
  const silence = setTimeout(
    () => request.destroy(new Error(`no progress for ${seconds} s`)),
    seconds * 1000,
  );
  try {
    const response = await responseTo(request);
    if (response.statusCode !== 200) throw new Error(messageIn(await readBody(response)));
    const lines = new Lines();
    for await (const chunk of bodyChunks(response.setEncoding("utf8"))) {
      silence.refresh();
      for (const line of lines.push(String(chunk))) {
        const { errorDetail } = JSON.parse(line);
        if (errorDetail) throw new Error(errorDetail.message);
      }
    }
  } finally {
    clearTimeout(silence);
    request.destroy();
  }
}

function remedyOf(
  reason: string,
  { reference, registryServer }: PullImageSpec,
  login: PullLogin | undefined,
): string {
  const failure = failureOf(reason);
  const host = hostOf(reference);
  if (registryServer !== undefined && failure !== "disk")
    return `check the stack's registry on ${registryServer} with npx consortium status, and let the server reach ${host} without a proxy`;
  return failure
    ? remedyFor(failure, host, login)
    : "look for the cause in the engine's log on the server (journalctl -u docker)";
}
