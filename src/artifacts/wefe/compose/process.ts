import type { Healthcheck } from "../../../topology/plan/model/service.js";
import type { Cursor } from "./cursor.js";

/** Reads a command as a list of words. Reports an invalid command and returns undefined. */
export function readCommand(cursor: Cursor): readonly string[] | undefined {
  if (cursor.empty) return undefined;
  const words = cursor.value.kind === "list" ? cursor.texts() : split(cursor);
  if (words === undefined) return undefined;
  if (words.length > 0) return words;
  return cursor.refuse("clears the image's command", "remove it, or specify a command");
}

/** Reads a service's `command`. Unlike its entrypoint, the Docker provider takes no empty word there. */
export function readArguments(cursor: Cursor): readonly string[] | undefined {
  const words = readCommand(cursor);
  if (!words?.includes("")) return words;
  return cursor.refuse(
    "has an empty word, which the Docker provider refuses",
    "append the words to `entrypoint`, after the image's own entrypoint, and remove `command`",
  );
}

function split(cursor: Cursor): readonly string[] | undefined {
  const text = cursor.text();
  const result = text === undefined ? undefined : shellWords(text);
  if (result === undefined || result.ok) return result?.words;
  return cursor.refuse(`cannot be split into words: ${result.problem}`, 'write a list: ["sh", "-c", "…"]');
}

/** Reads a health check. Returns `disabled` if the file disables it. */
export function readHealthcheck(cursor: Cursor): Healthcheck | "disabled" | undefined {
  const { test, interval, timeout, retries, start_period, disable } =
    cursor.mappedKeys("services.NAME.healthcheck");
  if (disable?.flag() === true) return "disabled";
  if (test === undefined || test.empty)
    return cursor.refuse(
      "modifies the image's health check, which is not known at planning time",
      "specify the whole check, including its test",
    );
  const words = test.value.kind === "list" ? test.texts() : ["CMD-SHELL", test.text() ?? ""];
  if (words[0] === "NONE") return "disabled";
  if ((words[0] !== "CMD" && words[0] !== "CMD-SHELL") || words.length < 2)
    return test.refuse(
      "is not a valid health check",
      'start the list with "CMD" or "CMD-SHELL"',
      "CMD, CMD-SHELL, NONE",
    );
  // The defaults are Docker's (docs.docker.com/reference/dockerfile, HEALTHCHECK).
  return {
    test: words,
    intervalSeconds: interval?.seconds() ?? 30,
    timeoutSeconds: timeout?.seconds() ?? 30,
    retries: retries?.integer() ?? 3,
    startSeconds: start_period?.seconds() ?? 0,
  };
}

/** The words of a command, or the reason why it cannot be split. */
type ShellWords =
  { readonly ok: true; readonly words: readonly string[] } | { readonly ok: false; readonly problem: string };

/**
 * Splits a command string into words. Only shell quoting and backslashes are interpreted. Input is rejected if Compose
 * 1 (Python's shlex) and Compose 2 (mattn/go-shellwords) split it differently, or if neither splits it as a shell
 * would.
 */
export function shellWords(text: string): ShellWords {
  const words: string[] = [];
  let word: string | undefined;
  let quote = "";
  for (let at = 0; at < text.length; at++) {
    const letter = text[at] ?? "";
    if (quote === "'") {
      if (letter === "'") quote = "";
      else word = (word ?? "") + letter;
    } else if (letter === "\\") {
      const next = text[++at] ?? "";
      if (next === "" || !(quote === "" ? "\"\\' \t" : '"\\').includes(next))
        return {
          ok: false,
          problem: `a backslash before ${JSON.stringify(next)}: Compose does not treat it as a shell does`,
        };
      word = (word ?? "") + next;
    } else if (quote === '"') {
      if (letter === '"') quote = "";
      else word = (word ?? "") + letter;
    } else if (letter === "'" || letter === '"') {
      quote = letter;
      word ??= "";
    } else if (/[;&|<>]/.test(letter))
      return {
        ok: false,
        problem: `\`${letter}\` outside quotes: Compose 2 drops the rest, and no shell is run`,
      };
    else if (/[()`]/.test(letter))
      return { ok: false, problem: `\`${letter}\` outside quotes: no shell is run` };
    else if (/\s/.test(letter)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else word = (word ?? "") + letter;
  }
  if (quote !== "") return { ok: false, problem: `a quote ${quote} is not closed` };
  return { ok: true, words: word === undefined ? words : [...words, word] };
}
