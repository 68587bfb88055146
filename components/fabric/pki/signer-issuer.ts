import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { SpecOf } from "../../../src/actions/registry.js";
import { ActionResource, runsOnce } from "../../../src/program/action.js";
import type { Mode } from "../../../src/program/mode.js";
import type { ExternalKey } from "../../../src/protocols/fabric/pki/private-key.js";
import { summarize } from "../../../src/protocols/formats/certificate-summary.js";
import type { Unsigned } from "../../../src/protocols/formats/unsigned.js";
import type { Status } from "../../../src/state/status.js";
import { storedSignatures } from "../../../src/topology/fabric/state/pki.js";
import { actionNamed } from "../../../src/topology/fabric/state/status.js";
import type { CertificateAuthority, ExternalIssuer } from "../../pki/certificate-authority.js";

/** What the signers of one run share. */
export interface SignerContext {
  readonly previous: Status;
  /** The common names of the CAs that cannot sign now. Their renewals wait. */
  readonly unavailable: readonly string[];
  readonly mode: Mode;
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
    return this.#context.mode.resultOf(action).apply(({ publicKeyPem }) => publicKeyPem);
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
    const certificatePem = this.#context.mode.resultOf(signing).apply(({ certPem }) => certPem);
    return {
      certificatePem,
      notAfter: certificatePem.apply((pem) => summarize(pem).notAfter.replace(".000", "")),
    };
  }

  /** Signs a CRL or a copy of a certificate, after the earlier actions. */
  sign(
    resource: string,
    ca: CertificateAuthority,
    document: pulumi.OutputInstance<Unsigned<string>>,
  ): pulumi.Output<string> {
    const action = "signer:Signature";
    const { previous, mode, actions } = this.#context;
    const last = actionNamed(storedSignatures(previous).documents, resource);
    const spec = pulumi
      .all([ca.certificatePem, document.apply(({ content }) => Buffer.from(content).toString("base64"))])
      .apply(([issuer, content]) => this.#spec<SpecOf<typeof action>>({ issuer, content }, last?.spec));
    const dependsOn = mode.onlyAfter(...actions.map(({ result }) => result));
    const signing = new ActionResource(
      resource,
      { action, spec },
      { parent: ca, hideDiffs: ["spec"], dependsOn },
    );
    actions.push(signing);
    return mode
      .resultOf(signing)
      .apply(({ signature }) => document.apply((one) => one.withSignature(Buffer.from(signature, "base64"))));
  }

  /** Keeps the last spec if only the signer's settings differ, because a new signature would restart the nodes. */
  #spec<Spec extends { readonly key: ExternalKey }>(
    content: Omit<Spec, "key">,
    last: Spec | undefined,
  ): Spec {
    const withKey = (key: ExternalKey): Spec => JSON.parse(JSON.stringify({ ...content, key }));
    return last && isDeepStrictEqual(withKey(last.key), last) ? last : withKey(this.#key);
  }
}
