import { globSync, readFileSync } from 'node:fs'
import { type Client, DatabaseError } from 'pg'
import { type Node, parseSource, sourcePaths } from '#tests/support/translation/source-texts'

/** `place` is the file and line. `text` is null if the statement is only put together when it runs. */
export type RawStatement = { place: string; text: string | null }

/** The statements that the source sends with Prisma's raw methods, or with pg's `query`. */
export function readRawStatements(): RawStatement[] {
  return [...sourcePaths(), ...globSync('prisma/**/*.ts')].flatMap((path) => {
    const code = readFileSync(path, 'utf8')
    return /\$(?:query|execute)Raw|\.query\b/.test(code) ? rawStatementsIn(path, code) : []
  })
}

/** Statements that PREPARE doesn't take, whatever follows their first word. */
const utilityStatement =
  /^\s*(?:--.*\s*)*(?:BEGIN|COMMIT|ROLLBACK|SAVEPOINT|SET|SHOW|LOCK|TRUNCATE|CREATE|ALTER|DROP|ANALYZE|DECLARE|FETCH|CLOSE|LISTEN)\b/i

export function rawStatementsIn(path: string, code: string): RawStatement[] {
  const { nodes } = parseSource(path, code)
  const sendsSql = (node: Node) =>
    /^(?:query|\$(?:query|execute)Raw\w*)$/.test((node.tag ?? node.callee)?.property?.name)

  return nodes
    .filter(sendsSql)
    .map((node) => {
      const sql = node.quasi ? node : node.arguments[0]
      const text = sql?.quasi ? textOfTemplate(sql.quasi, nodes) : fixedTextOf(sql)
      return { place: `${path}:${code.slice(0, node.start).split('\n').length}`, text }
    })
    .filter(({ text }) => !utilityStatement.test(text ?? ''))
}

/** Fills in the fragments that are constants of the same file. Every other `${…}` becomes a parameter. */
function textOfTemplate(template: Node, nodesOfFile: Node[]): string {
  let parameters = 0
  const textOf = ({ quasis, expressions }: Node): string =>
    quasis
      .map(({ value }: Node, index: number) => value.cooked + (expressions[index] ? fill(expressions[index]) : ''))
      .join('')

  const fill = ({ name }: Node): string => {
    // The marker of lib/db/prepared-statements.ts is a comment, not a value.
    if (name === 'prepared') return ''
    const [constant, ...others] = nodesOfFile.filter(
      (node) => name && node.type === 'VariableDeclarator' && node.id.name === name,
    )
    const isFragment = others.length === 0 && constant?.init?.tag?.property?.name === 'sql'
    return isFragment ? textOf(constant.init.quasi) : `$${++parameters}`
  }
  return textOf(template)
}

function fixedTextOf(argument: Node | undefined): string | null {
  if (argument?.type === 'TemplateLiteral' && argument.expressions.length === 0) return argument.quasis[0].value.cooked
  return argument?.type === 'Literal' ? argument.value : null
}

/** `faults` has a line for each statement that PostgreSQL refuses, with its place. */
export async function prepareAll(
  client: Client,
  statements: RawStatement[],
): Promise<{ prepared: number; faults: string[] }> {
  let prepared = 0
  const faults: string[] = []

  for (const { place, text } of statements) {
    if (!text || listFragment.test(text)) continue

    const sql = `PREPARE checked AS ${text}\n; DEALLOCATE checked`
    try {
      await client.query(sql)
      prepared += 1
    } catch (error) {
      if (!(error instanceof DatabaseError)) throw error
      if (!lacksFragment(error, sql) && !lacksParameterType(error)) faults.push(`${place}: ${error.message}`)
    }
  }

  return { prepared, faults }
}

/** A parameter without a type or name at the start of a list is a fragment, which may hold any number of columns. */
const listFragment = /\b(?:SELECT|BY|RETURNING|VALUES \()\s*\$\d+\b(?!::| AS )/

const sqlStates = {
  syntaxError: '42601',
  ambiguousFunction: '42725',
  datatypeMismatch: '42804',
  indeterminateDatatype: '42P18',
}

/**
 * Most other fragments cause a syntax error at the parameter that stands for them. One that is a condition passes as a
 * boolean parameter, so the rest of its statement is checked.
 */
function lacksFragment({ code, position }: DatabaseError, sql: string): boolean {
  return code === sqlStates.syntaxError && [...sql][Number(position) - 1] === '$'
}

/** PostgreSQL can't tell a parameter's type, or which function or operator it is for. */
function lacksParameterType({ code, position }: DatabaseError): boolean {
  if (code === sqlStates.datatypeMismatch) return position === undefined

  return code === sqlStates.indeterminateDatatype || code === sqlStates.ambiguousFunction
}
