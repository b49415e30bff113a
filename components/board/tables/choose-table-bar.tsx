'use client'

// The components for a room that is split into tables. This module is loaded on demand by `useTableComponents`.

import { ChevronDown } from 'lucide'
import { type ReactNode, useEffect, useState } from 'react'
import { haveSameItems } from '#components/board/live/board-lookup-maps.ts'
import { useBoard, useBoardLive } from '#components/board/live/board-provider.tsx'
import { needsManualThumbDecision } from '#components/board/live/thumb-vote-state.ts'
import { RefusalMessage } from '#components/board/parts/refusal-message.tsx'
import { TopicCard } from '#components/board/topics/card.tsx'
import { Button } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { draftKey, readTabDraft, storeTabDraft } from '#components/ui/form-draft-storage.ts'
import { Icon } from '#components/ui/icon.tsx'
import { tableLabelOf } from '#lib/board/view/single-table-view'
import { t, tIn } from '#lib/translation/t'
import { TableList } from './table-list.tsx'

/** Asks which table the viewer is at. Once they have chosen, it shows their table and collapses the list. */
export function ChooseTableBar(): ReactNode {
  const table = useBoard((state) => state.table)
  const moderator = useBoard(({ me }) => me?.moderator === true)
  const discussing = useBoard(({ view }) => view.phase === 'discussing')
  const waiting = useBoard(({ view }) => view.tables?.filter(needsManualThumbDecision).length ?? 0)
  const label = useBoard(({ view }) => (table === null ? t('No table yet') : tableLabelOf(view, table)))
  const [open, unfold] = useState(false)
  const scanned = useJoinTableFromQrCode()
  useRestoreTableControls()
  if (scanned)
    return <p className="guide-advice">{t('You’ll be at table {table} once you’ve joined.', { table: scanned })}</p>
  if (table === null && !moderator)
    return (
      <Card as="section" size="small" aria-labelledby="which-table" className="table-choice">
        <h2 id="which-table" className="text-title">
          {t('Which table are you at?')}
        </h2>
        <TableList />
        <RefusalMessage place="table" />
      </Card>
    )
  return (
    <section aria-label={tIn('group of people', 'Tables')} className={moderator ? 'table-bar moderated' : 'table-bar'}>
      <button type="button" className="table-fold touch" aria-expanded={open} onClick={() => unfold(!open)}>
        <strong>{label}</strong> · {table === null ? t('Choose') : tIn('move to another table', 'Change')}{' '}
        <Icon of={ChevronDown} />
      </button>
      {moderator && waiting > 0 ? (
        <span className="table-waits fact">
          {t('{count, plural, one {# table needs} other {# tables need}} a decision', { count: waiting })}
        </span>
      ) : null}
      {discussing && !moderator ? <TableControlsToggle /> : null}
      {moderator ? <PeopleWithoutTable /> : null}
      <TableList folded={!open} onChosen={() => unfold(false)} />
      <RefusalMessage place="table" />
    </section>
  )
}

/** Counts only people who have the board open, since others may have joined days ago just to propose a topic. */
function PeopleWithoutTable(): ReactNode {
  const { refreshPresence } = useBoardLive()
  const present = useBoard((state) => state.present)
  const count = useBoard(
    ({ view, here, me }) => view.people.filter(({ id, table }) => !table && id !== me?.id && here?.includes(id)).length,
  )
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs when someone comes or goes
  useEffect(refreshPresence, [present])
  if (count === 0) return null
  return (
    <p className="without-table fact">
      {t(
        '{count, plural, one {# person has no table yet, so they} other {# people have no table yet, so they}} can’t join a thumb vote.',
        { count },
      )}
    </p>
  )
}

/** The "Run this table" toggle. It only reveals the timer controls, since anyone at a table may use them. */
function TableControlsToggle(): ReactNode {
  const { store } = useBoardLive()
  const table = useBoard((state) => state.table)
  const runs = useBoard((state) => state.runsTable === state.table)
  const name = useTableControlsStorageKey()
  function toggle(): void {
    store.setRunsTable(runs ? null : table)
    storeTabDraft(name, runs ? '' : String(table))
  }
  return (
    <Button size="small" variant="secondary" className="needs-script" onClick={toggle}>
      {runs ? t('Stop running it') : t('Run this table')}
    </Button>
  )
}

function useTableControlsStorageKey(): string {
  const { boardId } = useBoardLive()
  const meId = useBoard(({ me }) => me?.id ?? '')
  // Not translated: a key.
  return draftKey(meId, `runs ${boardId}`)
}

/** Restores the "Run this table" choice after a reload, because phones discard hidden pages. */
function useRestoreTableControls(): void {
  const { store } = useBoardLive()
  const name = useTableControlsStorageKey()
  useEffect(() => {
    const table = Number(readTabDraft(name))
    if (table) store.setRunsTable(table)
  }, [name, store])
}

/** Moves the viewer to the table whose QR code they scanned. Returns its number while they have yet to join. */
function useJoinTableFromQrCode(): number | null {
  const { run } = useBoardLive()
  const count = useBoard(({ view }) => view.tables?.length ?? 0)
  const mayAct = useBoard(({ me }) => me !== null)
  const [scanned, setScanned] = useState<number | null>(null)
  useEffect(() => {
    const here = new URL(location.href)
    const table = Number(here.searchParams.get('table'))
    const exists = Number.isInteger(table) && table >= 1 && table <= count
    setScanned(exists && !mayAct ? table : null)
    if (!exists || !mayAct) return
    // Remove the parameter, so that a reload doesn't move the user back to this table.
    here.searchParams.delete('table')
    history.replaceState(null, '', here)
    void run({ type: 'sit', table }, 'table')
  }, [count, mayAct, run])
  return scanned
}

/** Lists the open topics of people at other tables. The viewer's table may start these topics, too. */
export function OtherTablesTopics(): ReactNode {
  const ids = useBoard(
    ({ view }) => view.topics.filter(({ elsewhere }) => elsewhere).map(({ id }) => id),
    haveSameItems,
  )
  if (ids.length === 0) return null
  return (
    <details className="fold other-topics">
      <summary>{t('{count, plural, one {# topic} other {# topics}} of other tables', { count: ids.length })}</summary>
      <ul className="topics">
        {ids.map((id) => (
          <TopicCard key={id} topicId={id} />
        ))}
      </ul>
    </details>
  )
}
