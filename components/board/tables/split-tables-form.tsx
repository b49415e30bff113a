'use client'

import { type ReactNode, type SyntheticEvent, useId, useState } from 'react'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { CommandButton } from '#components/board/parts/command-button.tsx'
import { useBoardEvent } from '#components/board/parts/event-context.tsx'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { ButtonLink } from '#components/ui/button.tsx'
import { cx } from '#components/ui/cx.ts'
import { MAX_TABLES } from '#domains/board/model/state'
import { paths } from '#lib/paths'
import { t } from '#lib/translation/t'

/** The suggested maximum of people per table, so that everyone gets to speak. */
const suggestedTableSize = 8
const numbersTo = (last: number) => Array.from({ length: last }, (_, at) => at + 1)

export function SplitTablesForm(): ReactNode {
  // A practice board has no short link, and so no cards or walls.
  const { slug, joinAddress, isDraft } = useBoardEvent()
  const address = isDraft ? null : joinAddress
  const tables = useBoard(({ view }) => view.tables?.length ?? 1)
  const people = useBoard(({ view }) => view.counts.people)
  const [count, choose] = useState(
    tables > 1 ? tables : Math.min(MAX_TABLES, Math.max(2, Math.ceil(people / suggestedTableSize))),
  )
  return (
    <>
      <p>
        {t(
          'Topics and votes stay shared. Each table gets its own timer and thumb vote, and anyone at it can run it. Count people online as a table.',
        )}
      </p>
      <fieldset className="table-counts">
        <legend className="fact text-muted">
          {t('Number of tables')} ·{' '}
          {t('{count, plural, one {# person} other {# people}}, about {each} at each', {
            count: people,
            each: Math.max(1, Math.round(people / count)),
          })}
        </legend>
        {numbersTo(MAX_TABLES).map((number) => (
          <button
            key={number}
            type="button"
            className={cx('chip', number === count && 'chip-on')}
            aria-pressed={number === count}
            onClick={() => choose(number)}
          >
            {number}
          </button>
        ))}
      </fieldset>
      <div>
        <CommandButton
          place="split"
          aria-disabled={count === tables || undefined}
          command={{ type: 'set-tables', count }}
        >
          {count === 1 ? t('Go back to one table') : t('Split into {count} tables', { count })}
        </CommandButton>
      </div>
      <RefusalMessage place="split" />
      {tables > 1 ? (
        <p role="status">
          {address
            ? t('There are {count} tables. People tap theirs on their phones, or scan its card.', { count: tables })
            : t('There are {count} tables. People tap theirs on their phones.', { count: tables })}
        </p>
      ) : null}
      {tables > 1 ? (
        <ul className="table-names">
          {numbersTo(tables).map((table) => (
            <li key={table}>
              <TableNameForm table={table} wallPath={address && `${paths.wallScreen(slug)}?table=${table}`} />
            </li>
          ))}
        </ul>
      ) : null}
      {tables > 1 && address ? (
        <div>
          <ButtonLink href={paths.tableCards(slug)} plain target="_blank" variant="secondary">
            {t('Print table cards')}
          </ButtonLink>
        </div>
      ) : null}
    </>
  )
}

/** Saves a table's name when the field is left or Enter is pressed. */
function TableNameForm({ table, wallPath }: { table: number; wallPath: string | null }): ReactNode {
  const { run } = useBoardLive()
  const saved = useBoard(({ view }) => view.tableNames?.[table - 1] ?? '')
  const [typed, setTyped] = useState<string | null>(null)
  const id = useId()
  const place = `table-name-${table}`

  async function save(event: SyntheticEvent): Promise<void> {
    event.preventDefault()
    if (typed === null) return
    const name = typed.trim()
    const isSaved = name === saved || (await run({ type: 'name-table', table, name: name || null }, place)).ok
    // Show the saved name again instead of the typed text, unless more was typed meanwhile.
    if (isSaved) setTyped((now) => (now === typed ? null : now))
  }

  return (
    <form onSubmit={(event) => void save(event)}>
      <label htmlFor={id}>{t('Table {table}', { table })}</label>
      <input
        id={id}
        dir="auto"
        className="input"
        placeholder={t('Name (optional)')}
        autoComplete="off"
        value={typed ?? saved}
        onChange={(event) => setTyped(event.target.value)}
        onBlur={(event) => void save(event)}
      />
      {wallPath ? (
        <a href={wallPath} target="_blank" rel="noreferrer" aria-label={t('Screen of table {table}', { table })}>
          {t('Screen')}
        </a>
      ) : null}
      <RefusalMessage place={place} />
    </form>
  )
}
