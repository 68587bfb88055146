import { setTimeout as sleep } from "node:timers/promises";
import { limits, noLimit } from "../../../src/runtime/limits.js";
import { messageOf } from "../../../src/runtime/ssh/errors.js";
import type { Fields } from "../rpc/fields.js";
import { Fields as FieldsOf } from "../rpc/fields.js";
import {
  type Created,
  InitError,
  type InputFailure,
  type Kind,
  type Operation,
  type Recorded,
} from "../rpc/kind.js";
import type { Props } from "../rpc/values.js";
import { createNamed, prepareContainer } from "./container-create.js";
import { changedInputs } from "./container-drift.js";
import { containerFields } from "./container-fields.js";
import { healthcheck, updateSpec } from "./container-spec.js";
import { type Engine, query } from "./engine.js";
import { type Inspected, inspect, logs, waitHealthy } from "./health.js";
import type { RegistryLogins } from "./registry.js";
import { checkUploads } from "./uploads.js";

/** The official provider's default `waitTimeout`. */
const defaultWaitSeconds = 60;

/** Implements docker.Container for one daemon. */
export function containerKind(engine: () => Engine, registry: () => RegistryLogins): Kind {
  return {
    ...containerFields,
    check,
    create: (operation, inputs) => create(engine(), registry(), operation, inputs),
    read: (operation, recorded) => read(engine(), operation, recorded),
    update: (operation, recorded, news) => update(engine(), operation, recorded, news),
    delete: (operation, recorded) => remove(engine(), operation, recorded),
  };
}

function check(inputs: Fields): InputFailure[] {
  const refusals = checkUploads(inputs.objects("uploads"));
  const name = inputs.text("name");
  if (name !== undefined && !/^\/?[a-zA-Z0-9][a-zA-Z0-9_.-]+$/.test(name))
    refusals.push({
      property: "name",
      reason: `"${name}" is not a valid container name: use two or more of A-Z a-z 0-9 _ . -`,
    });
  healthcheck(inputs.object("healthcheck"));
  return refusals;
}

async function create(
  engine: Engine,
  registry: RegistryLogins,
  operation: Operation,
  inputs: Fields,
): Promise<Created> {
  const name = inputs.requiredText("name");
  const id = await createNamed(engine, registry, operation, inputs, name);
  try {
    await prepareContainer(engine, operation, inputs, id, name);
    if (inputs.flag("start") !== false) await start(engine, operation, id, name);
  } catch (error) {
    // The official provider records the container as it is, and a later run does not complete it.
    if (!operation.signal.aborted) throw new InitError({ id, outputs: {} }, messageOf(error));
    await engine
      .json({
        what: `remove container ${name}`,
        method: "DELETE",
        path: `/containers/${id}?force=1&v=1`,
        allowed: [404],
      })
      .catch(() => {});
    throw error;
  }
  if (inputs.flag("wait") === true && inputs.flag("start") !== false)
    await healthy(engine, operation, inputs, id);
  const created = { id, outputs: outputsOf(await inspect(engine, id)) };
  if (inputs.flag("attach") !== true) return created;
  return { id, outputs: { ...created.outputs, ...(await attached(engine, operation, inputs, id)) } };
}

async function start(engine: Engine, operation: Operation, id: string, name: string): Promise<void> {
  await engine.json({
    what: `start container ${name}`,
    method: "POST",
    path: `/containers/${id}/start`,
    signal: operation.signal,
    allowed: [304],
  });
}

async function healthy(engine: Engine, operation: Operation, inputs: Fields, id: string): Promise<void> {
  try {
    await waitHealthy(engine, id, operation, inputs.number("waitTimeout") ?? defaultWaitSeconds);
  } catch (error) {
    const observed = await inspect(engine, id).catch(() => undefined);
    throw new InitError(
      { id, outputs: outputsOf(observed) },
      error instanceof Error ? error.message : String(error),
    );
  }
}

async function attached(engine: Engine, operation: Operation, inputs: Fields, id: string): Promise<Props> {
  const { body } = await engine.json<{ StatusCode: number }>({
    what: `wait for container ${id}`,
    method: "POST",
    path: `/containers/${id}/wait`,
    silenceSeconds: noLimit,
    signal: operation.signal,
  });
  return {
    exitCode: body.StatusCode,
    ...(inputs.flag("logs") === true ? { containerLogs: await logs(engine, id) } : {}),
  };
}

async function read(engine: Engine, operation: Operation, { id, inputs }: Recorded) {
  const observed = await inspect(engine, id, operation.signal);
  if (observed === undefined) return undefined;
  const found = changedInputs(new FieldsOf(inputs), observed);
  return { inputs: found, outputs: { ...outputsOf(observed), ...found } };
}

/** Updates limits and the restart policy in place, and starts a container that a refresh has found stopped. */
async function update(
  engine: Engine,
  operation: Operation,
  { id, inputs }: Recorded,
  news: Fields,
): Promise<Props> {
  const name = news.requiredText("name");
  const { signal } = operation;
  const before = new FieldsOf(inputs);
  if (JSON.stringify(updateSpec(before)) !== JSON.stringify(updateSpec(news)))
    await engine.json({
      what: `update container ${name}`,
      method: "POST",
      path: `/containers/${id}/update`,
      body: updateSpec(news),
      signal,
    });
  const observed = await inspect(engine, id, signal);
  if (observed === undefined)
    throw new Error(
      `${engine.server}: container ${name} no longer exists. Run pulumi up --refresh to recreate it`,
    );
  const started = news.flag("mustRun") !== false && news.flag("start") !== false;
  if (started && before.flag("mustRun") === false) await start(engine, operation, id, name);
  if (started && news.flag("wait") === true) await healthy(engine, operation, news, id);
  return outputsOf(await inspect(engine, id));
}

async function remove(engine: Engine, operation: Operation, { id, inputs }: Recorded): Promise<void> {
  const desired = new FieldsOf(inputs);
  const name = desired.text("name") ?? id;
  const grace = desired.number("destroyGraceSeconds") ?? 0;
  if (grace > 0)
    await engine.json({
      what: `stop container ${name}`,
      method: "POST",
      path: `/containers/${id}/stop?t=${grace}`,
      silenceSeconds: grace + limits.dockerSeconds,
      allowed: [304, 404],
      signal: operation.signal,
    });
  await engine.json({
    what: `remove container ${name}`,
    method: "DELETE",
    path: `/containers/${id}${query({ v: desired.flag("removeVolumes") !== false, force: true })}`,
    allowed: [404, 409],
    signal: operation.signal,
  });
  // Another removal may be in progress (409), so wait until the container no longer exists.
  for (let waited = 0; (await inspect(engine, id, operation.signal)) !== undefined; waited += 250) {
    if (waited > 30_000)
      throw new Error(`${engine.server}: container ${name} still exists 30 s after its removal`);
    await sleep(250);
  }
}

function outputsOf(observed: Inspected | undefined): Props {
  if (observed === undefined) return {};
  const { LogConfig, Ulimits } = observed.HostConfig;
  return {
    // These outputs include the daemon's defaults, as they do in the official provider.
    logOpts: LogConfig.Config ?? {},
    ulimits: (Ulimits ?? []).map(({ Name, Soft, Hard }) => ({ name: Name, soft: Soft, hard: Hard })),
    bridge: "",
    exitCode: observed.State.Running ? 0 : observed.State.ExitCode,
    networkDatas: Object.entries(observed.NetworkSettings.Networks ?? {}).map(([networkName, at]) => ({
      networkName,
      gateway: at.Gateway,
      ipAddress: at.IPAddress,
      ipPrefixLength: at.IPPrefixLen,
      ipv6Gateway: at.IPv6Gateway,
      globalIpv6Address: at.GlobalIPv6Address,
      globalIpv6PrefixLength: at.GlobalIPv6PrefixLen,
      macAddress: at.MacAddress,
    })),
  };
}
