/**
 * Pulumi's provider protocol, on the SDK's bindings. `pulumi.provider.main` would not pass a resource's inputs to `read`,
 * which needs the admin keys in them, and keys must not be copied to outputs.
 */
import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { credentials, type handleUnaryCall, Server, ServerCredentials, status } from "@grpc/grpc-js";
import engineRpc from "@pulumi/pulumi/proto/engine_grpc_pb.js";
import engineProto from "@pulumi/pulumi/proto/engine_pb.js";
import pluginProto from "@pulumi/pulumi/proto/plugin_pb.js";
import providerRpc from "@pulumi/pulumi/proto/provider_grpc_pb.js";
import proto from "@pulumi/pulumi/proto/provider_pb.js";
import emptyProto from "google-protobuf/google/protobuf/empty_pb.js";
import structProto, { type Struct } from "google-protobuf/google/protobuf/struct_pb.js";
import { exitWithParent } from "../actions/parent.js";
import { sanitizeLines } from "../runtime/sanitize.js";
import { messageOf } from "../runtime/ssh/errors.js";
import { type Properties, Resources } from "./resources.js";

/** The engine's own message size limit. A proxy variable must not apply to its loopback address. */
const channelOptions = {
  "grpc.max_receive_message_length": 400 * 1024 ** 2,
  "grpc.enable_http_proxy": 0,
  "grpc.enable_channelz": 0,
};

const decode = (struct: Struct | undefined): Properties => struct?.toJavaScript() ?? {};
const encode = (properties: Properties) => structProto.Struct.fromJavaScript(properties as never);

/**
 * Serves the engine until it exits. An uncaught error ends the process, which fails the engine's pending calls.
 * @param parent the engine's process ID
 */
export function serve(engineAddress: string, parent: number): void {
  const engine = new engineRpc.EngineClient(engineAddress, credentials.createInsecure(), channelOptions);
  let logged: Promise<unknown> = Promise.resolve();
  const resources = new Resources((urn, level, text) => {
    const { INFO, WARNING } = engineProto.LogSeverity;
    const request = new engineProto.LogRequest().setUrn(urn).setMessage(text);
    request.setSeverity(level === "warning" ? WARNING : INFO).setEphemeral(level === "progress");
    logged = logged.then(() => new Promise((resolve) => engine.log(request, resolve)));
  });
  const unary =
    <Request, Response>(
      handle: (request: Request) => Promise<Response>,
    ): handleUnaryCall<Request, Response> =>
    ({ request }, respond) =>
      void handle(request)
        .finally(() => logged)
        .then(
          (response) => respond(null, response),
          (error) => respond({ code: status.UNKNOWN, details: sanitizeLines(messageOf(error)) }),
        );
  const apply = async (
    request: proto.CreateRequest | proto.UpdateRequest,
    inputs?: Struct,
    previous?: Struct,
  ) =>
    encode(
      request.getPreview()
        ? resources.preview(decode(inputs))
        : await resources.apply(request.getUrn(), decode(inputs), decode(previous)),
    );

  const server = new Server(channelOptions);
  server.addService(providerRpc.ResourceProviderService, {
    getPluginInfo: unary(async () => new pluginProto.PluginInfo()),
    configure: unary(async () =>
      new proto.ConfigureResponse().setAcceptsecrets(true).setSupportspreview(true),
    ),
    check: unary(async (request: proto.CheckRequest) => {
      resources.check(request.getUrn(), decode(request.getNews()));
      return new proto.CheckResponse().setInputs(request.getNews());
    }),
    diff: unary(async (request: proto.DiffRequest) => {
      const { DIFF_SOME, DIFF_UNKNOWN } = proto.DiffResponse.DiffChanges;
      const before = decode(request.getOldInputs());
      const after = decode(request.getNews());
      const isForced =
        resources.differs(request.getUrn(), decode(request.getOlds())) && isDeepStrictEqual(before, after);
      const isHidden = typeof before.spec === "string" && before.spec !== after.spec;
      // In both cases the engine's own comparison finds nothing to show, and `--diff` would print all inputs.
      const keys = [...(isForced ? ["observed"] : []), ...(isHidden ? ["spec"] : [])];
      return new proto.DiffResponse()
        .setChanges(keys.length > 0 ? DIFF_SOME : DIFF_UNKNOWN)
        .setDiffsList(keys);
    }),
    create: unary(async (request: proto.CreateRequest) =>
      new proto.CreateResponse()
        .setId(request.getPreview() ? "" : randomBytes(4).toString("hex"))
        .setProperties(await apply(request, request.getProperties())),
    ),
    update: unary(async (request: proto.UpdateRequest) =>
      new proto.UpdateResponse().setProperties(await apply(request, request.getNews(), request.getOlds())),
    ),
    read: unary(async (request: proto.ReadRequest) => {
      const outputs = await resources.read(
        request.getUrn(),
        decode(request.getInputs()),
        decode(request.getProperties()),
      );
      if (!outputs) return new proto.ReadResponse();
      return new proto.ReadResponse()
        .setId(request.getId())
        .setInputs(request.getInputs())
        .setProperties(encode(outputs));
    }),
    delete: unary(async () => new emptyProto.Empty()),
    cancel: unary(() => resources.cancel().then(() => new emptyProto.Empty())),
  });

  exitWithParent(parent);
  for (const signal of ["SIGINT", "SIGTERM"])
    process.once(signal, () => void resources.cancel().finally(() => process.exit()));
  server.bindAsync("127.0.0.1:0", ServerCredentials.createInsecure(), (error, port) => {
    if (error) throw error;
    process.stdout.write(`${port}\n`);
  });
}
