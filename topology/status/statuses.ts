import { kinds } from "../networks.js";
import { type Alarms, commonAlarms } from "./alarms.js";

/** The status contributions of all network types. */
export const kindStatuses = kinds.flatMap(({ status }) => status ?? []);

/** Every alarm that a finding may raise. */
export const alarms: Alarms = Object.assign({}, commonAlarms, ...kindStatuses.map((kind) => kind.alarms));
