import { sizeText } from "../../src/operations/text/size.js";
import { table } from "../../src/operations/text/table.js";
import { containerFilesLocation, serviceOfKey } from "./host.js";
import type { SearchResult } from "./search.js";

/** Context for evaluating search results. */
export interface Expected {
  /** Services by server. */
  readonly services: Readonly<Record<string, readonly string[]>>;
}

type SecretMatch = SearchResult["found"][number];

/** Checks whether a match is expected: a service's own key in the container files of its server. */
function isExpectedMatch(
  { location, machine }: SearchResult,
  { canary }: SecretMatch,
  { services }: Expected,
): boolean {
  return (
    location === containerFilesLocation &&
    canary.input === "private-key" &&
    (services[machine] ?? []).includes(serviceOfKey(canary.name))
  );
}

function leaks(inspected: SearchResult, expected: Expected): SecretMatch[] {
  return inspected.found.filter((find) => !isExpectedMatch(inspected, find, expected));
}

/**
 * Returns the problems of a search: leaked secrets, locations where nothing was searched or the control marker was
 * missed, and servers on which the keys of their own services were not found.
 */
export function searchProblems(all: readonly SearchResult[], expected: Expected): string[] {
  return all.flatMap((inspected) => {
    const { location, machine, files, bytes, found, marked } = inspected;
    const at = `${location} on ${machine}`;
    return [
      ...leaks(inspected, expected).map(({ canary, file }) => `${canary.name} is in ${at}: ${file}`),
      ...(files === 0 || bytes === 0 ? [`${at}: nothing was searched`] : []),
      ...(marked ? [] : [`${at}: the search did not find its own marker`]),
      ...(location === containerFilesLocation &&
      found.every((find) => !isExpectedMatch(inspected, find, expected))
        ? [`${at}: found no key of its own services, so the search paths are wrong`]
        : []),
    ];
  });
}

/** Renders the table `location | searched | found`, one row per location. */
export function tableText(all: readonly SearchResult[], expected: Expected): string {
  const places = [...new Set(all.map(({ location }) => location))];
  const sum = (numbers: readonly number[]) => numbers.reduce((total, one) => total + one, 0);
  const rows = places.map((location) => {
    const here = all.filter((one) => one.location === location);
    const machines = here.length;
    const expectedKeys = sum(here.map((one) => one.found.length - leaks(one, expected).length));
    return [
      location,
      `${machines} ${machines === 1 ? "machine" : "machines"}, ${sum(here.map(({ files }) => files))} files, ${sizeText(sum(here.map(({ bytes }) => bytes)))}`,
      `${sum(here.map((one) => leaks(one, expected).length))}${expectedKeys > 0 ? ` (expected service keys: ${expectedKeys})` : ""}`,
    ];
  });
  return `${table([["LOCATION", "SEARCHED", "FOUND"], ...rows]).join("\n")}\n`;
}
