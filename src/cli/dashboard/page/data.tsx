/** Loads data from the server, and shows its loading, error and empty states. */
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Api } from "../api.js";

/** The state of one query. After a failed refresh, it has both the last data and the error. */
export interface Query<T> {
  readonly data?: T;
  readonly error?: string;
  readonly isMissing?: boolean;
  retry(): void;
}

/** Moves the token from the address to the browser's storage, so that new tabs have it, and no bookmark or copied link. */
export function takeToken(): boolean {
  const [, token] = /^#token=(.+)/.exec(location.hash) ?? [];
  if (token === undefined) return false;
  localStorage.setItem("token", token);
  history.replaceState(null, "", "#/");
  return true;
}

/** Queries the server. @param refreshMs the pause between repetitions while the tab is visible. Default: none */
export function useApi<Path extends keyof Api>(
  path: Path,
  query: Parameters<Api[Path]>[0],
  refreshMs?: number,
): Query<ReturnType<Api[Path]>> {
  const url = `/api/${path}?${new URLSearchParams(query as Record<string, string>)}`;
  const [state, setState] = useState<Omit<Query<ReturnType<Api[Path]>>, "retry"> & { url?: string }>({});
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    const ended = new AbortController();
    let timer: number | undefined;
    const load = async () => {
      const result = await request(url, ended.signal);
      if (ended.signal.aborted) return;
      setState((last) => ({ ...(last.url === url && last.data && { data: last.data }), ...result, url }));
      if (refreshMs) schedule();
    };
    const schedule = () => {
      timer = window.setTimeout(() => (document.hidden ? schedule() : load()), refreshMs);
    };
    void load();
    return () => {
      ended.abort();
      clearTimeout(timer);
    };
  }, [url, attempt, refreshMs]);
  const retry = () => {
    setState({});
    setAttempt(attempt + 1);
  };
  return { ...(state.url === url && state), retry };
}

async function request(url: string, signal: AbortSignal) {
  try {
    const headers = { Authorization: `Bearer ${localStorage.getItem("token")}` };
    const response = await fetch(url, { headers, signal });
    const body = await response.json();
    if (response.status === 404) return { isMissing: true };
    return response.ok ? { data: body } : { error: String(body.error) };
  } catch {
    return { error: "The dashboard does not respond. Check that npx consortium dashboard is still running." };
  }
}

/** Renders a query's data, or why there is none. */
export function Loaded<T>(props: {
  query: Query<T>;
  loading: string;
  missing?: string;
  children: (data: T) => ComponentChildren;
}) {
  const { data, error, isMissing, retry } = props.query;
  return (
    <>
      {error !== undefined && (
        <div class="notice bad" role="alert">
          <pre>{error}</pre>
          {data !== undefined && <p>The data below is from the last successful query.</p>}
          <button type="button" onClick={retry}>
            Try again
          </button>
        </div>
      )}
      {isMissing && <Empty>{props.missing}</Empty>}
      {data !== undefined && props.children(data)}
      {data === undefined && error === undefined && !isMissing && (
        <p class="empty loading" role="status">
          {props.loading}
        </p>
      )}
    </>
  );
}

export const Empty = ({ children }: { children: ComponentChildren }) => (
  <p class="empty" role="status">
    {children}
  </p>
);

/** A table whose first row is its header. */
export function Table({
  head,
  rows,
}: {
  head: readonly string[];
  rows: readonly (readonly ComponentChildren[])[];
}) {
  return (
    <table>
      <thead>
        <tr>
          {head.map((title) => (
            <th key={title}>{title}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>
            {row.map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Returns the address of a page. */
export const link = (...parts: readonly (string | number)[]) =>
  `#/${parts.map(encodeURIComponent).join("/")}`;
