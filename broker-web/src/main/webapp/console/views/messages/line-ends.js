const LINE_END = /\r\n?|\n/g;

/**
 * Gives an edited text the line ends of its original, because a text area changes them all to LF. If lines were added
 * or removed, the changed part must have had one kind of line end. Throws otherwise.
 * @param {string} edited
 * @param {string} original
 */
export function withLineEndsOf(edited, original) {
  const [lines, before] = [edited.split(LINE_END), original.split(LINE_END)];
  /** @type {string[]} */
  const ends = original.match(LINE_END) ?? [];
  const restored = lines.length === before.length ? ends : resized(ends, before, lines);
  return lines.map((line, index) => line + (restored[index] ?? "")).join("");
}

/** @type {(ends: string[], before: string[], after: string[]) => string[]} */
function resized(ends, before, after) {
  const common = Math.min(before.length, after.length) - 1;
  let [head, tail] = [0, 0];
  while (head < common && before[head] === after[head]) head++;
  while (head + tail < common && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  const changed = new Set(ends.slice(head, ends.length - tail));
  const count = after.length - 1 - head - tail;
  if (count > 0 && changed.size > 1)
    throw new Error(
      "The lines that you changed have different line ends, so it is unclear which to keep. Use reprise dead edit --file.",
    );
  const [end = ends[head - 1] ?? ends[head] ?? "\n"] = changed;
  return [...ends.slice(0, head), ...Array(count).fill(end), ...ends.slice(ends.length - tail)];
}
