import type { Source } from '#tests/architecture/files'
import { exemptFiles } from '#tests/architecture/layout'
import { withoutComments } from '#tests/architecture/text'

// Notes, pages, messages and RSVPs have statuses with the same names, so each check first finds out whose status it is.

const definitions = ['lib/domains/events/rules-status.ts', 'prisma/sql/event-filters.sql']
const anyStatus = `['"](?:draft|published|cancelled)['"]`

/** An event's status and the filters on it are defined once (rule 16). Returns one line for each other spelling. */
export function ownEventFilters({ path, text }: Source): string[] {
  if (!/^(?:app|components|lib|prisma\/sql)\//.test(path) || definitions.includes(path)) return []

  const found = path.endsWith('.sql') ? sqlFilters(text.replace(/--.*$/gm, '')) : typeScriptFilters(path, text)
  return found.map((what) => `${path}: ${what.trim()}`)
}

function typeScriptFilters(path: string, text: string): string[] {
  const code = withoutComments(text)
  const inQueries = [...sqlFilters(code), ...prismaFilters(code), ...ownStatusTypes(code)]
  if (exemptFiles.eventStatusChanges.some((start) => path.startsWith(start))) return inQueries

  return [...inQueries, ...comparisons(path, code)]
}

const column = String.raw`(?<![\w."$])(?:("?\w+"?|\})\.)?"?status"?(?:::\w+)?`
const operator = String.raw`\s*(?:<>|!=|=|[<>]=?|IS (?:NOT )?DISTINCT FROM|(?:NOT )?(?:IN|LIKE)|WHEN)\s*`
const value = String.raw`(?:(?:ANY|ALL)\s*)?\(?(?:ARRAY\[|'\{)?(?:'?(?:draft|published|cancelled)[',}]|\$\{)`
const sqlComparison = new RegExp(`${column}${operator}${value}|${anyStatus}(?:::"?\\w+"?)?${operator}${column}`, 'gi')

function sqlFilters(code: string): string[] {
  return [...code.matchAll(sqlComparison)]
    .filter((match) => !isAssignment(code, match.index))
    .filter((match) => tableOf(code, match.index, match[1] ?? match[2]) === 'Event')
    .map((match) => match[0])
}

const isAssignment = (code: string, at: number) => /\bSET\b(?:(?!\bWHERE\b|\bAS\b)[^;`])*$/.test(code.slice(0, at))

/** The table of a column at this place. Fragments call the event `e`, and leave its declaration to the query. */
function tableOf(code: string, at: number, alias: string | undefined): string | undefined {
  const before = code.slice(0, at)
  if (alias === undefined) return lastMatch(withoutClosedSubqueries(before), /\b(?:FROM|UPDATE) "(\w+)"/g)
  if (alias.startsWith('"')) return alias.slice(1, -1)
  if (alias === 'e') return 'Event'
  if (alias === '}') return undefined
  if (/^(?:OLD|NEW)$/i.test(alias)) return tableOfTrigger(code, at)

  const declaration = new RegExp(`"(\\w+)" (?:AS )?${alias}\\b|\\b${alias} "(\\w+)"`, 'g')
  return lastMatch(before, declaration) ?? matchesOf(code.slice(at), declaration)[0]
}

function withoutClosedSubqueries(sql: string): string {
  const shorter = sql.replace(/\([^()]*\)/g, '')
  return shorter === sql ? sql : withoutClosedSubqueries(shorter)
}

/** The table of the trigger at this place. In a trigger's function, "Event" if any trigger on it calls the function. */
function tableOfTrigger(sql: string, at: number): string | undefined {
  const statement = sql.slice(sql.lastIndexOf('CREATE ', at), at)
  const name = /^CREATE FUNCTION (\w+)/.exec(statement)?.[1]
  if (name === undefined) return / ON "(\w+)"/.exec(statement)?.[1]

  return new RegExp(`ON "Event"[^;]*FUNCTION ${name}\\(`).test(sql) ? 'Event' : undefined
}

const matchesOf = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1] ?? match[2])
const lastMatch = (text: string, pattern: RegExp) => matchesOf(text, pattern).at(-1)

const prismaCondition = /\bstatus(?:: (?!true\b)(?:\{[^}]*\}|[^,}\n]+)|(?=,| \}))/g

function prismaFilters(code: string): string[] {
  return [...code.matchAll(prismaCondition)]
    .filter((match) => !/'(?:going|waitlisted)'/.test(match[0]) && isInEventFilter(code, match.index))
    .map((match) => match[0])
}

/** Whether this place is in a `where` for events. An object in a constant is followed to where it is used. */
function isInEventFilter(code: string, at: number, relation?: string): boolean {
  const around = labelsAround(code, at)
  const keys = around.map(({ key }) => key)
  const own =
    relation ?? keys.find((key) => key !== undefined && !/^(?:where|AND|OR|NOT|is|isNot|some|none|every)$/.test(key))
  if (own !== undefined && !/^events?$/.test(own)) return false

  const isInWhere = keys.includes('where') || /^where\b/.test(code.slice(at))
  const model = around.find((label) => label.model)?.model
  if (model) return isInWhere && (own !== undefined || model === 'event')

  const constant = around.find((label) => label.constant)
  if (constant?.isEventFilter || (isInWhere && keys.includes('where'))) return true
  if (!constant) return false

  const use = new RegExp(`(?<= |\\[|\\.\\.\\.)${constant.constant}(?=,| \\}|\\])`, 'g')
  use.lastIndex = at + 1
  const next = use.exec(code)
  const isShorthand = constant.constant === 'event' && own === undefined
  return next !== null && isInEventFilter(code, next.index, isShorthand ? 'event' : own)
}

type Label = {
  key?: string | undefined
  model?: string | undefined
  constant?: string | undefined
  isEventFilter: boolean
}

/** What stands before each bracket that is open at this place, innermost first. */
function labelsAround(code: string, at: number): Label[] {
  const open: number[] = []
  for (const { 0: bracket, index } of code.slice(0, at).matchAll(/[{}[\]()]/g))
    if ('{[('.includes(bracket)) open.push(index)
    else open.pop()

  const labels = open.reverse().map((index) => labelOf(code.slice(code.lastIndexOf('\n', index) + 1, index)))
  const shorthandKey = /(\w+): $/.exec(code.slice(0, at))?.[1]
  return shorthandKey ? [{ key: shorthandKey, isEventFilter: false }, ...labels] : labels
}

function labelOf(before: string): Label {
  return {
    key: /(\w+): $/.exec(before)?.[1],
    model: /\.(\w+)\.(?:find|count|aggregate|groupBy|update|upsert|delete)\w*$/.exec(before)?.[1],
    constant: /const (\w+)(?:: [\w.]+)? = $/.exec(before)?.[1],
    isEventFilter: before.includes('EventWhereInput'),
  }
}

/** Lists of the three statuses, and events whose status is any string. */
function ownStatusTypes(code: string): string[] {
  const lists = code.match(new RegExp(`(?:${anyStatus}\\s*[,|]\\s*){2}${anyStatus}`, 'g')) ?? []
  const shapes = code.match(/(?:\w+(?::| =) )?\{[^{}]*\bstatus\??: string\b[^{}]*\}/g) ?? []

  return [...lists, ...shapes.filter((shape) => /^\w*event|\b(?:startsAt|overAt|skippedFrom)\b/i.test(shape))]
}

/** What has the statuses "draft" and "published" too, by its name in the code or by the path of its file. */
const otherOwners = /^(?:notes|entry|entries|pages?|items?|links?|messages?)$/
const filesOfOtherOwners = /\/(?:notes|resources|library)\//

/**
 * Lines that restate a filter: they compare with "draft", with "published" and the end, or with "published" in a list.
 * Whether a single event is published or canceled may be asked anywhere, because neither shows a draft.
 */
function comparisons(path: string, code: string): string[] {
  return code.split('\n').filter((line) => {
    const list = /(\w+)\.filter\(/.exec(line)?.[1]
    const isFilter = /\.filter\(|\bisOver\(|overAt [<>]| [<>]=? \S*overAt/.test(line)

    return [...line.matchAll(/(?:(\w+)\)?\??\.)?\b\w*[sS]tatus [!=]== '(draft|published)'/g)].some(
      ([, owner, status]) => mayBeEvent(owner ?? list ?? '', path) && (status === 'draft' || isFilter),
    )
  })
}

function mayBeEvent(name: string, path: string): boolean {
  return /event/i.test(name) || !(otherOwners.test(name) || filesOfOtherOwners.test(path))
}
