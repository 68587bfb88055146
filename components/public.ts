/** The exports of the package `consortium` for other programs. */
export type { Finding } from "../src/config/findings.js";
export type { StackInput } from "../src/config/schema.js";
export type { CreateMachines, Machine, MachineRequest } from "../src/program/machines/types.js";
export type { ConsortiumSettings } from "../src/program/settings.js";
export { SettingsError } from "../src/program/settings-source.js";
export type { ConsortiumOutputs } from "../src/program/stack-outputs.js";
export type { IngressRule } from "../src/topology/plan/machines.js";
export { Consortium, type ConsortiumOptions, type StackFileArgs } from "./consortium.js";
