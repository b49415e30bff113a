'use client'

import { Check, Plus } from 'lucide'
import { type ReactNode, useDeferredValue, useMemo, useState } from 'react'
import { setFieldValue } from '#components/editor/set-and-watch-field.ts'
import { Button } from '#components/ui/button.tsx'
import { Card } from '#components/ui/card.tsx'
import { cx } from '#components/ui/cx.ts'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { Icon } from '#components/ui/icon.tsx'
import {
  type BoardOffer,
  hasRoomFor,
  idOfItem,
  idsAddedWith,
  newOffersOf,
} from '#domains/notes/text/rules-board-offers'
import {
  type MissingItem,
  makeItemInNotesTest,
  textOfMissingItem,
  withMissingItems,
} from '#domains/notes/text/rules-missing-board-items'
import { perLanguage } from '#lib/language'
import { directionOf } from '#lib/text/unicode'
import { t } from '#lib/translation/t'
import { kindOf, missingItemsText } from './missing-items-text.ts'
import { useFormData } from './use-form-data.ts'

const kindLabels = perLanguage(() => ({
  topic: t('Topic'),
  note: t('Note'),
  takeaway: t('Takeaway'),
  decision: t('Decision'),
  action: t('Action'),
  link: t('Link'),
}))

/** `ids` and `texts` have all that this form has added, and `asNew` the part that came from the list of new items. */
type Added = { ids: readonly string[]; texts: readonly string[]; asNew: readonly string[] }

function sortOffers(markdown: string, items: readonly BoardOffer[], added: Added) {
  const inText = new Set(items.filter(makeItemInNotesTest(markdown)))
  const untaken = new Set(newOffersOf(markdown, items, added.ids))
  const addedAsNew = new Set(added.asNew)
  const isFresh = (item: BoardOffer) => untaken.has(item) || (inText.has(item) && addedAsNew.has(idOfItem(item)))
  const missing = [...untaken].filter((item) => !inText.has(item))

  return {
    inText,
    fresh: items.filter(isFresh),
    leftOut: items.filter((item) => !isFresh(item)),
    missing,
    hasRoom: missing.length === 0 || hasRoomFor(markdown, missing),
  }
}

/**
 * Lists board items that the notes lack, each with an Add button. Add all takes only the new ones, so that what an editor
 * has cut stays cut. Added ones stay listed, to keep layout and focus.
 */
export function MissingBoardItems({ items, typed }: { items: readonly BoardOffer[]; typed: FormValues }): ReactNode {
  const [markdown, setMarkdown] = useState(typed.markdown ?? '')
  const containerRef = useFormData<HTMLDivElement>(typed, (data) => setMarkdown(String(data.get('markdown'))))
  const [added, setAdded] = useState<Added>({ ids: [], texts: [], asNew: [] })
  const text = useDeferredValue(markdown)
  // Lags with the text, or an item that was just added would look cut for a moment.
  const addedToText = useDeferredValue(added)
  const { inText, fresh, leftOut, missing, hasRoom } = useMemo(
    () => sortOffers(text, items, addedToText),
    [text, items, addedToText],
  )

  // Reads the field, since `text` may lag behind it.
  const add = (choose: (markdown: string) => readonly BoardOffer[]) => {
    const field = containerRef.current?.closest('form')?.querySelector<HTMLTextAreaElement>('[name="markdown"]')
    if (!field) return

    const isInField = makeItemInNotesTest(field.value)
    const wanted = choose(field.value).filter((item) => !isInField(item))
    if (wanted.length === 0) return

    const ids = new Set([...added.ids, ...wanted.flatMap(idsAddedWith)])
    const asNew = fresh.map(idOfItem).filter((id) => ids.has(id))
    const texts = new Set([...added.texts, ...wanted.map(textOfMissingItem)])
    setAdded({ ids: [...ids], texts: [...texts], asNew })
    setFieldValue(field, withMissingItems(field.value, wanted))
  }

  const listOf = (listed: readonly BoardOffer[]) => (
    <ul className="divide-y divide-line">
      {listed.map((item) => (
        <MissingItemRow key={idOfItem(item)} offer={item} isAdded={inText.has(item)} onAdd={() => add(() => [item])} />
      ))}
    </ul>
  )

  return (
    <div ref={containerRef} className="grid gap-2">
      <input type="hidden" name="addedIds" value={added.ids.join(' ')} readOnly />
      <input type="hidden" name="addedTexts" value={added.texts.join('\n')} readOnly />
      {fresh.length > 0 ? (
        <NewItemsCard
          missing={missing}
          hasRoom={hasRoom}
          onAddAll={() => add((current) => newOffersOf(current, items, added.ids))}
        >
          {listOf(fresh)}
        </NewItemsCard>
      ) : null}
      {leftOut.length > 0 ? (
        <details className="fold">
          <summary>{t('Left out')}</summary>
          <p className="text-muted">{t('These, or their topics, were cut from the notes or reworded.')}</p>
          {listOf(leftOut)}
        </details>
      ) : null}
    </div>
  )
}

type NewItemsCardProps = {
  missing: readonly MissingItem[]
  hasRoom: boolean
  onAddAll: () => void
  children: ReactNode
}

function NewItemsCard({ missing, hasRoom, onAddAll, children }: NewItemsCardProps): ReactNode {
  return (
    <Card as="section" aria-labelledby="board-offers" size="small" className="grid gap-1">
      <div className="flex items-start justify-between gap-4">
        <div>
          <h2 id="board-offers" className="font-semibold text-base">
            {t('More from the board')}
          </h2>
          <p role="status" className="text-muted">
            {missing.length > 0 ? missingItemsText(missing) : t('It’s all in your text. Save to keep it.')}
            {hasRoom ? null : ` ${t('There isn’t room for all of it.')}`}
          </p>
        </div>
        {hasRoom ? <AddButton label={t('Add all')} isAdded={missing.length === 0} onClick={onAddAll} /> : null}
      </div>
      {children}
    </Card>
  )
}

type MissingItemRowProps = { offer: MissingItem; isAdded: boolean; onAdd: () => void }

function MissingItemRow({ offer: item, isAdded, onAdd }: MissingItemRowProps): ReactNode {
  const text = textOfMissingItem(item)
  return (
    <li className="flex items-center justify-between gap-4 py-2">
      <div className="min-w-0 wrap-anywhere">
        <p className="text-fine text-muted">
          {kindLabels()[kindOf(item)]}
          {item.line ? (
            <>
              {' · '}
              <bdi>{item.topic?.title ?? t('Closing round')}</bdi>
            </>
          ) : null}
        </p>
        <p dir={directionOf(text)} className={cx(!item.line && 'font-semibold', isAdded && 'text-muted')}>
          {text}
        </p>
      </div>
      <AddButton label={t('Add')} of={text} isAdded={isAdded} onClick={onAdd} />
    </li>
  )
}

type AddButtonProps = {
  label: string
  /** The item's text, which screen readers get after the label. */
  of?: string
  isAdded: boolean
  onClick: () => void
}

function AddButton({ label, of, isAdded, ...rest }: AddButtonProps): ReactNode {
  return (
    <Button variant="secondary" size="small" aria-disabled={isAdded} className="shrink-0 noscript:hidden" {...rest}>
      <Icon of={isAdded ? Check : Plus} size={16} />
      {isAdded ? t('Added') : label}
      {of ? <span className="sr-only">: {of}</span> : null}
    </Button>
  )
}
