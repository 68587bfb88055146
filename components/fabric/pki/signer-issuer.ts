import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { SpecOf } from "../../../src/actions/registry.js";
import type { ExternalKey } from "../../../src/protocols/fabric/pki/private-key.js";
import { summarize } from "../../../src/protocols/formats/certificate-summary.js";
import type { Unsigned } from "../../../src/protocols/formats/unsigned.js";
import type { Status } from "../../../src/state/status.js";
import { storedSignatures } from "../../../src/topology/fabric/state/pki.js";
import { actionNamed } from "../../../src/topology/fabric/state/status.js";
import { ActionResource, requiredResult, runAction, runsOnce } from "../../action.js";
import type { CertificateAuthority, ExternalIssuer } from "../../pki/certificate-authority.js";
import { onlyAfterAll } from "../../revision.js";

/** What the signers of one run share. */
export interface SignerContext {
  readonly previous: Status;
  /** The common names of the CAs that cannot sign now. Their renewals wait. */
  readonly unavailable: readonly string[];
  /** The organisations whose certificates stay as they are stored, wherever the last update ended. */
  readonly failedSigners: readonly string[];
  /** Receives the resources that call a signer. */
  readonly actions: ActionResource[];
}

/**
 * One key of an external signer. It gives another signature for the same content each time, so each result is a resource,
 * and is reused until its content changes. A preview therefore never signs.
 */
export class SignerIssuer implements ExternalIssuer {
  readonly #key: ExternalKey;
  readonly #context: SignerContext;

  constructor(key: ExternalKey, context: SignerContext) {
    this.#key = key;
    this.#context = context;
  }

  publicKey(resource: string, opts: pulumi.CustomResourceOptions): pulumi.Output<string> {
    const action = new ActionResource(
      resource,
      { action: "signer:Key", spec: { key: this.#key } },
      { ...opts, ...runsOnce },
    );
    this.#context.actions.push(action);
    return requiredResult(action).apply(({ publicKeyPem }) => publicKeyPem);
  }

  certify(...[resource, { renewBeforeHours, ...request }, opts]: Parameters<ExternalIssuer["certify"]>) {
    const action = "signer:Certificate";
    const last = actionNamed(storedSignatures(this.#context.previous).certificates, resource);
    const { serial, issuer = "", notAfter = "" } = last ? summarize(last.result.certPem) : {};
    const isDue =
      !this.#context.unavailable.includes(issuer) &&
      Date.parse(notAfter) - renewBeforeHours * 3_600_000 <= Date.now();
    const renews = isDue ? serial : last?.spec.renews;
    const spec = pulumi
      .output(request)
      .apply((known) => this.#spec<SpecOf<typeof action>>({ ...known, renews }, last?.spec));
    const signing = new ActionResource(
      resource,
      { action, spec },
      { ...opts, ...(!request.issuer && runsOnce) },
    );
    this.#context.actions.push(signing);
    const certificatePem = requiredResult(signing).apply(({ certPem }) => certPem);
    return {
      certificatePem,
      notAfter: certificatePem.apply((pem) => summarize(pem).notAfter.replace(".000", "")),
    };
  }

  /** Signs a CRL or a copy of a certificate, after the earlier actions. @param resource undefined to sign now, and store nothing */
  sign(
    resource: string | undefined,
    ca: CertificateAuthority,
    document: pulumi.OutputInstance<Unsigned<string>>,
  ): pulumi.Output<string> {
    const action = "signer:Signature";
    const last = resource
      ? actionNamed(storedSignatures(this.#context.previous).documents, resource)
      : undefined;
    const spec = pulumi
      .all([ca.certificatePem, document.apply(({ content }) => Buffer.from(content).toString("base64"))])
      .apply(([issuer, content]) => this.#spec<SpecOf<typeof action>>({ issuer, content }, last?.spec));
    const signing =
      resource &&
      new ActionResource(
        resource,
        { action, spec },
        { parent: ca, hideDiffs: ["spec"], dependsOn: onlyAfterAll([...this.#context.actions]) },
      );
    if (signing) this.#context.actions.push(signing);
    const result: pulumi.OutputInstance<{ signature: string }> = signing
      ? requiredResult(signing)
      : spec.apply((known) => runAction({ action, spec: known }));
    return result.apply(({ signature }) =>
      document.apply((one) => one.withSignature(Buffer.from(signature, "base64"))),
    );
  }

  /** Keeps the last spec if only the signer's settings differ, because a new signature would restart the nodes. */
  #spec<Spec extends { readonly key: ExternalKey }>(
    content: Omit<Spec, "key">,
    last: Spec | undefined,
  ): Spec {
    if (last && this.#context.failedSigners.includes(this.#key.organization)) return last;
    const withKey = (key: ExternalKey): Spec => JSON.parse(JSON.stringify({ ...content, key }));
    return last && isDeepStrictEqual(withKey(last.key), last) ? last : withKey(this.#key);
  }
}
