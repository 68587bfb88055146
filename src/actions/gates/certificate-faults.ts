import { X509Certificate } from "node:crypto";
import type { ContainerState } from "../../runtime/docker/container-state.js";
import type { ServiceHandle } from "../../runtime/runtime.js";
import { scopedCache } from "../../runtime/scope.js";
import type { MemberProbeResult } from "../../topology/health/quorum/rules.js";
import type { GateMember } from "../specs.js";

type CertificateFaults = Pick<MemberProbeResult, "expired" | "validFrom" | "isRevoked">;

/** Certificates by container and spec hash. They are cached because gates poll several times a second. */
const certificates = scopedCache<X509Certificate>();

/** The preflight accepts a clock that is this far from that of the machine which issues the certificates. */
const skewMs = 5000;

/**
 * Evaluates the certificates with which a member runs, by its server's clock. One that cannot be read has no fault,
 * because a fault can allow the member to be stopped.
 */
export async function certificateFaults(
  service: ServiceHandle,
  member: GateMember,
  { spec }: ContainerState,
  readTls: () => Promise<X509Certificate | undefined>,
): Promise<CertificateFaults> {
  const cached = async (purpose: string, read: typeof readTls) => {
    const key = `${member.server.name} ${member.container} ${spec} ${purpose}`;
    const certificate = certificates().get(key) ?? (await read().catch(() => undefined));
    if (certificate && spec !== undefined) certificates().set(key, certificate);
    return certificate;
  };
  const { revocation } = member;
  const [tls, identity] = await Promise.all([
    cached("tls", readTls),
    revocation &&
      cached(
        "identity",
        async () => new X509Certificate((await service.run(["cat", revocation.certificate])).stdout),
      ),
  ]);
  const deployed = [tls, identity].filter((one) => one !== undefined);
  if (deployed.length === 0) return {};
  const nowMs = Date.now() + (await clockOffset(service, member));
  const validFrom = Math.max(...deployed.map((one) => Date.parse(one.validFrom)));
  const validTo = Math.min(...deployed.map((one) => Date.parse(one.validTo)));
  const serial = identity && BigInt(`0x${identity.serialNumber}`).toString(16);
  return {
    ...(validTo < nowMs && { expired: new Date(validTo).toISOString() }),
    ...(validFrom > nowMs + skewMs && { validFrom: new Date(validFrom).toISOString() }),
    ...(serial && revocation && { isRevoked: revocation.serials.includes(serial) }),
  };
}

/** How far each server's clock is ahead of this machine's, in ms. All gates of an update share a measurement. */
const offsets = new Map<string, { readonly offsetMs: number; readonly measuredAt: number }>();
const offsetLifetimeMs = 60_000;

/** Returns 0 if the container has no `date`. */
async function clockOffset(service: ServiceHandle, { server }: GateMember): Promise<number> {
  const known = offsets.get(server.name);
  if (known && performance.now() - known.measuredAt < offsetLifetimeMs) return known.offsetMs;
  const sent = Date.now();
  const serverMs = await Promise.resolve()
    .then(() => service.run(["date", "+%s"]))
    .then(
      ({ stdout }) => (/^\d{10}\s*$/.test(stdout) ? Number(stdout) * 1000 : undefined),
      () => undefined,
    );
  if (serverMs === undefined) return 0;
  // `date` ran at some time during the request, and rounds down to seconds.
  const isInSync = serverMs > sent - 1000 && serverMs <= Date.now();
  const offsetMs = isInSync ? 0 : serverMs - sent;
  offsets.set(server.name, { offsetMs, measuredAt: performance.now() });
  return offsetMs;
}
