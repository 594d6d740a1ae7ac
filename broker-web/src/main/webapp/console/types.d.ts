/** An object of the HTTP API. The OpenAPI document declares its fields. */
type Row = Record<string, any>;

/** Query parameters. Empty and undefined values are left out. */
type Query = Record<string, string | number | boolean | undefined>;

type Children = import("preact").ComponentChildren;

type Tone = "good" | "warning" | "bad" | "info" | "neutral";

/** The latest result of a request. `data` keeps its last value when a refresh fails. */
type Loaded<T> = { data?: T; error?: import("./api/http.js").ApiError };

/** One page of a list. `count` is absent where counting would scan too much. A search that `timedOut` can continue. */
type ListPage = {
  rows: Row[];
  count?: number;
  nextCursor?: string;
  timedOut?: boolean;
  uncounted?: number;
  warnings?: string[];
};

/** A column with a `sort` value can be chosen as the list's order. */
type Column = {
  title: Children;
  cell: (row: Row) => Children;
  class?: "number" | "buttons" | "select" | "nowrap" | "prose";
  sort?: string;
};

/** A collection of configuration objects: its path segment, name attribute and OpenAPI schema. */
type Kind = {
  collection: string;
  key: string;
  schema: string;
  noun: string;
  title: string;
  /** Explains the collection while it is empty. */
  about: string;
  /** What else happens when an object is deleted. */
  deletion: string;
  /** The label of the name field, if not "Name". */
  keyLabel?: string;
  /** Precedes the name in an object's path. */
  idPrefix?: string;
  /** Values that a new object's form starts with, instead of the API's defaults. */
  initial?: Row;
  /** The settings shown first; the rest are folded away. All are shown if this is absent. */
  common?: string[];
};
