/** A line of a Caddyfile. If it opens a block, that has `lines`, and closes at the offset `end`. */
export type CaddyLine = { words: string[]; lines: CaddyLine[]; end?: number }

/** A comment, a quoted text, a heredoc, a line break or a word, as Caddy's own lexer finds them. */
const token = /#[^\n]*|"(?:\\.|[^"\\])*"|`[^`]*`|<<([\w-]+)\r?\n.*?\n[ \t]*\1\b|\n|[^ \t\r\n]+/gs

/** The lines of a Caddyfile, without comments. The block of global options is the line without words. */
export function parseCaddyfile(text: string): CaddyLine[] {
  const file: CaddyLine = { words: [], lines: [] }
  const open: CaddyLine[] = []
  let line: CaddyLine | undefined

  for (const { 0: word, index } of text.matchAll(token)) {
    const { lines } = open.at(-1) ?? file

    if (word === '}') Object.assign(open.pop() ?? file, { end: index })
    else if (word === '{') open.push(line ?? lineOfLoneBrace(lines))

    if (/^(?:[{}\n]$|#)/.test(word)) line = undefined
    else {
      line ??= addLine(lines)
      line.words.push(word.replace(/^["`](.*)["`]$/s, '$1'))
    }
  }
  return file.lines
}

/** A site's opening brace may stand below its address. */
function lineOfLoneBrace(lines: CaddyLine[]): CaddyLine {
  const last = lines.at(-1)

  return last && last.end === undefined && last.words[0] !== 'import' ? last : addLine(lines)
}

function addLine(lines: CaddyLine[]): CaddyLine {
  const line = { words: [], lines: [] }
  lines.push(line)

  return line
}
