import type { Node } from 'mdast'
import type { Data, Processor } from 'unified'
import { visit } from 'unist-util-visit'
import { blockMark, unmasked, withFormulasMasked } from './formulas.ts'

/**
 * A plugin, for use after remark-parse, that keeps formulas as typed: as text within a line, and as a code block between
 * lines of `$$`. remark-math would take prices for formulas, and everything after an unclosed `$$`.
 */
export function remarkFormulas(this: Processor): void {
  const parse = this.parser
  if (!parse) throw new Error('remarkFormulas needs remark-parse.')

  this.data('micromarkExtensions', [...(this.data('micromarkExtensions') ?? []), blockSyntax])
  this.parser = (markdown, file) => {
    const masked = withFormulasMasked(markdown)
    const tree = parse(masked, file)
    if (masked !== markdown) visit(tree, unmaskNode)
    return tree
  }
}

function unmaskNode(node: Node): void {
  for (const [key, value] of Object.entries(node))
    if (typeof value === 'string') Object.assign(node, { [key]: unmasked(value) })
}

const mark = blockMark.charCodeAt(0)

/** micromark's codes for the end of the text and for line endings. */
const endsLine = (code: number | null) => code === null || code < -2

/** Reads the lines from one `blockMark` to the next, as the tokens of a code block. */
const blockSyntax: NonNullable<Data['micromarkExtensions']>[number] = {
  flow: {
    [mark]: {
      concrete: true,
      tokenize(effects, ok) {
        let marks = 0

        const between: typeof ok = (code) => {
          if (code === null || marks > 1) {
            effects.exit('codeIndented')
            return ok(code)
          }
          if (!endsLine(code)) {
            effects.enter('codeFlowValue')
            return inLine(code)
          }
          effects.enter('lineEnding')
          effects.consume(code)
          effects.exit('lineEnding')
          return between
        }

        const inLine: typeof ok = (code) => {
          if (endsLine(code)) {
            effects.exit('codeFlowValue')
            return between(code)
          }
          if (code === mark) marks += 1
          effects.consume(code)
          return inLine
        }

        effects.enter('codeIndented')
        return between
      },
    },
  },
}
