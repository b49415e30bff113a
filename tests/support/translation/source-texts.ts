import { globSync, readFileSync } from 'node:fs'
import { parseAst } from 'rolldown/parseAst'
import { placeholdersOf, tryCompiling } from '#lib/translation/check-translation'
import { compileEnglish } from '#lib/translation/compile-english'

// Finds the texts in the source: those that are translated, and English that isn't.

// biome-ignore lint/suspicious/noExplicitAny: any node of an ESTree
export type Node = { type: string; start: number; end: number; parent?: Node; [key: string]: any }
export type SourceFile = { path: string; code: string; nodes: Node[] }

export const sourcePaths = (): string[] =>
  globSync('{app,components,lib}/**/*.{ts,tsx}')
    .filter((path) => !path.startsWith('lib/db/generated/'))
    .sort()

export function parseSource(path: string, code = readFileSync(path, 'utf8')): SourceFile {
  const nodes: Node[] = []
  const visit = (node: Node, parent?: Node) => {
    nodes.push(node)
    for (const child of Object.values(node).flat()) if (typeof child?.type === 'string') visit(child, node)
    Object.defineProperty(node, 'parent', { value: parent, configurable: true })
  }
  visit(parseAst(code, { lang: path.endsWith('x') ? 'tsx' : 'ts', preserveParens: false }, path) as unknown as Node)
  return { path, code, nodes }
}

const ancestorsOf = ({ parent }: Node): Node[] => (parent ? [parent, ...ancestorsOf(parent)] : [])
const isInFunction = (node: Node): boolean =>
  ancestorsOf(node).some(({ type }) => /Function|PropertyDefinition/.test(type))
const placeOf = ({ path, code }: SourceFile, node: Node): string =>
  `${path}:${code.slice(0, node.start).split('\n').length}`

/** The value of a string, also if it is written in several pieces with `+`. */
function stringOf(node?: Node): string | undefined {
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0].value.cooked
  if (node?.operator !== '+') return typeof node?.value === 'string' ? node.value : undefined
  const [left, right] = [stringOf(node.left), stringOf(node.right)]
  return left === undefined || right === undefined ? undefined : left + right
}

const isTranslation = (node?: Node) =>
  node?.type === 'CallExpression' && /^t(?:In|Later|Field|Rich)?$/.test(node.callee.name ?? '')

/** The calls of `t` and its variants. `english` is undefined if it isn't written in the call. */
export function translationCallsIn(file: SourceFile) {
  if (/^(?:lib\/translation\/t|components\/ui\/t-rich)\.ts$/.test(file.path)) return []
  return file.nodes.filter(isTranslation).map((node) => {
    const name: string = node.callee.name
    const [text, values]: (Node | undefined)[] = node.arguments.slice(name === 'tIn' ? 1 : 0)
    const context = name === 'tIn' ? stringOf(node.arguments[0]) : name === 'tField' ? 'field' : undefined
    return { node, name, context, english: stringOf(text), values }
  })
}

/** Commands, logs, the API's document and the sample community stay English. */
const englishFiles =
  /^lib\/(?:cli\/|programs\/|db\/|jobs\/|metrics\/|realtime\/|translation\/|(?:env|log|language|time\/zone-places)\.ts)/
/** A comment that begins with this gives the reason why the next statement or property is English. */
const englishComment = /(?:\/\/|\/\*\*?) Not translated: .*\n\s*$/
const englishFileComment = /^\/\/ Not translated in this file: /m

const technicalCall =
  /^(?:\w*Error|RegExp|cx|Symbol|Prisma\.\w+|alphabeticalSql|console\.\w+|log\(\)\.\w+|matchMedia)$|\.(?:describe|meta|querySelector(?:All)?|closest|matches|[gs]etHeader|query|\$\w+Unsafe)$/
const technicalName =
  /^(?:\w*[cC]lass(?:Name|es)?|\w*[sS]tyles?|rel|d|sizes|autoComplete|aria-(?:keyshortcuts|describedby|labelledby)|examples|headers|place|table)$/
const names =
  /^(?:Quorum|Lean Coffee|GitHub|Google|LinkedIn|Slack|Discord|Zoom|Outlook|Mastodon|Bluesky|WhatsApp|Escape|Enter|Tab|Arrow\w+)$/

function isTechnical(node: Node, { code }: SourceFile): boolean {
  const { parent } = node
  if (parent?.key === node || parent?.test === node || /^[!=]==$/.test(parent?.operator ?? '') || parent?.directive)
    return true
  let isInValue = true
  for (const [at, one] of [node, ...ancestorsOf(node)].entries()) {
    if (englishComment.test(code.slice(Math.max(0, one.start - 200), one.start))) return true
    if (/^(?:Import|TSLiteralType|TaggedTemplate)/.test(one.type)) return true
    if (isTranslation(one.parent) && stringOf(one) !== undefined) return true
    isInValue &&= at === 0 || !/^(?:JSXElement|BlockStatement)$/.test(one.type)
    if (!isInValue) continue
    const call =
      one.parent?.arguments?.includes(one) && code.slice(one.parent.callee.start, one.parent.callee.end).slice(-40)
    if (call && technicalCall.test(call) && !/^(?:Unreadable|UnusableItem)Error$|^[a-z]\w*Error$/.test(call))
      return true
    const name = one.name?.name ?? one.key?.name ?? one.id?.name ?? ''
    if (technicalName.test(name) && (name !== 'place' || one.type === 'JSXAttribute')) return true
    if (name === 'name' && one.parent?.name?.name === 'UnsavedDraft') return true
    if (name === 'summary' && one.parent?.parent?.callee?.name === 'operation') return true
  }
  return false
}

/** Whether a string reads like words for people: it begins with a capitalized word, or has words with spaces between them. */
function readsAsEnglish(text: string): boolean {
  if (
    names.test(text) ||
    /^\w+\.[\w*{}]+$/.test(text) ||
    /\b(?:SELECT|WHERE|ORDER BY|AND|NULL)\b|\(\?[:!<=]|\dpx\b/.test(text)
  )
    return false
  const words = text.replace(/<[^<>]*>/g, ' ').trim()
  if (/^[“(]?(?:[A-Z][a-z]+(?:-[a-z]+)*|RSVPs?|I(?=[ ’])|A(?= ))(?:[ ’,.:!?…]|$)/.test(words)) return true
  const tokens = words.split(/\s+/)
  const plain = tokens.filter((token) => /^[“(]?[A-Za-z][a-z’]+[”),.:!?…]*$/.test(token))
  return /\s/.test(text) && plain.length > tokens.filter((token) => /[a-z][-:=/_]\S/.test(token)).length
}

/** The strings and JSX texts that look like English for people, and are not translated. */
function untranslatedTextsIn(file: SourceFile): { node: Node; text: string }[] {
  if (englishFiles.test(file.path) || englishFileComment.test(file.code)) return []
  return file.nodes.flatMap((node) => {
    const pieces = node.type === 'TemplateLiteral' ? node.quasis.map((one: Node) => one.value.raw) : [node.value]
    if (typeof pieces[0] !== 'string') return []
    const text = pieces.join('{}').replace(/\s+/g, ' ')
    const inCode = /^(?:code|kbd)$/.test(node.parent?.openingElement?.name.name ?? '')
    const isEnglish =
      node.type === 'JSXText'
        ? /[A-Za-z]{2}/.test(text.replace(/&\w+;/g, '')) && !names.test(text.trim()) && !inCode
        : readsAsEnglish(text)
    return isEnglish && !isTechnical(node, file) ? { node, text } : []
  })
}

/** What is wrong with a file's texts, each with its place. */
export function textProblemsIn(file: SourceFile): string[] {
  const problems = untranslatedTextsIn(file).map(
    ({ node, text }) => `${placeOf(file, node)} is not translated: ${text.slice(0, 90)}`,
  )
  for (const { node, name, english, values } of translationCallsIn(file)) {
    const report = (problem: string) => problems.push(`${placeOf(file, node)} ${problem}`)
    if (!/Later|Field/.test(name) && !isInFunction(node))
      report('is translated at import, so it would not follow a switch')
    if (english === undefined) report('must have its English in the call')
    else if (/^[\s,;]|\s$/.test(english)) report('is a part of a sentence')
    else {
      const compiled = tryCompiling(english)
      const given: (string | undefined)[] | undefined = values
        ? values.properties?.map((one: Node) => one.key?.name)
        : []
      const needed = placeholdersOf(compiled ?? []).filter((one) => name === 'tRich' || !one.startsWith('<'))
      const missing = needed.filter(
        (one) => given && !given.includes(undefined) && !given.includes(one.replace(/\W/g, '')),
      )
      if (JSON.stringify(compiled) !== JSON.stringify(compileEnglish(english)))
        report('is not a message that compileEnglish can read')
      else if (missing[0]) report(`has no value for ${missing}`)
    }
  }
  return problems
}
