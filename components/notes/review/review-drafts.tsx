'use client'

import {
  createContext,
  type ReactNode,
  type SyntheticEvent,
  use,
  useEffectEvent,
  useLayoutEffect,
  useState,
} from 'react'
import { flushSync } from 'react-dom'
import {
  type DeviceDraft,
  type DraftPlace,
  listDeviceDrafts,
  parseSentTexts,
  storeDeviceDraft,
} from '#components/editor/device-draft.ts'
import { Button } from '#components/ui/button.tsx'
import { TextArea } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import { t } from '#lib/translation/t'
import { useFocusAfterForm } from './use-focus-after-form.ts'

// A field's id names its draft and its form.
type Shared = {
  /** What each field's keeper has last reported as unsaved. */
  drafts: Record<string, DeviceDraft>
  openIds: readonly string[]
  /** The field whose unsaved text has just kept the notes from being published or sent. */
  blockingId: string | null
  placeOf: (id: string) => DraftPlace
  showDraft: (id: string, draft: DeviceDraft | null) => void
  setIsOpen: (id: string, isOpen: boolean) => void
}

const Context = createContext<Shared | null>(null)
export const useReviewDrafts = (): Shared => use(Context) as Shared

type Props = {
  who: string
  eventId: string
  /** The fields that the notes have a place for now. */
  fieldIds: readonly string[]
  openedIds: readonly string[]
  versionIds: readonly string[]
  children: ReactNode
}

/** Opens the review's fields that have a draft, shows drafts without a field, and publishes nothing while there is one. */
export function ReviewDrafts({ who, eventId, fieldIds, openedIds, versionIds, children }: Props): ReactNode {
  const [drafts, setDrafts] = useState<Shared['drafts']>({})
  const [openIds, setOpenIds] = useState(openedIds)
  const [blockingId, setBlockingId] = useState<string | null>(null)
  const noteFocus = useFocusAfterForm()
  const [firstId] = Object.keys(drafts)

  // Not translated: a key.
  const name = `review ${eventId}`
  const placeOf = (id: string) => ({ who, name: `${name} ${id}` })

  function showDraft(id: string, draft: DeviceDraft | null): void {
    setDrafts(({ [id]: _old, ...others }) => (draft ? { ...others, [id]: draft } : others))
    if (!draft) setBlockingId(null)
  }

  function setIsOpen(id: string, isOpen: boolean): void {
    setOpenIds((ids) => [...ids.filter((other) => other !== id), ...(isOpen ? [id] : [])])
  }

  const showStoredDrafts = useEffectEvent(() => {
    for (const draft of listDeviceDrafts({ who, name }).toReversed()) {
      const id = draft.base.field ?? ''
      if (hasArrived(draft, versionIds)) storeDeviceDraft(placeOf(id), draft.formId, null)
      else {
        showDraft(id, draft)
        setIsOpen(id, true)
      }
    }
  })
  // Before the forms' keepers restore them.
  useLayoutEffect(() => showStoredDrafts(), [])

  function leadBackToUnsaved(event: SyntheticEvent): void {
    const form = event.target as HTMLFormElement
    // Taking notes back must never wait. Only those forms say which readers they saw.
    const takesNotesBack = form.elements.namedItem('readersKey') !== null
    if (!firstId || takesNotesBack || !form.closest('[data-reaches-readers]')) return

    event.preventDefault()
    flushSync(() => setBlockingId(firstId))
    const field = document.getElementById(firstId)
    field?.focus({ preventScroll: true })
    field?.scrollIntoView()
  }

  return (
    <Context value={{ drafts, openIds, blockingId, placeOf, showDraft, setIsOpen }}>
      <div className="notes-review" onSubmitCapture={leadBackToUnsaved} onFocusCapture={noteFocus}>
        {Object.entries(drafts).map(([id, draft]) =>
          fieldIds.includes(id) ? null : <TextWithoutPlace key={id} {...{ id, draft }} />,
        )}
        {children}
      </div>
    </Context>
  )
}

/** Whether a draft's text was saved, although its form never heard so. A save's id becomes that of its version. */
function hasArrived({ markdown, base }: DeviceDraft, versionIds: readonly string[]): boolean {
  const [saveId = '', text] = Object.entries(parseSentTexts(base)).at(-1) ?? []
  return text === markdown && versionIds.includes(saveId)
}

/** Says above a field that its text must be saved first. */
export function BlockingNotice({ id }: { id: string }): ReactNode {
  if (useReviewDrafts().blockingId !== id) return null

  return <Notice tone="error" title={t('Nothing was published or sent. Save or discard your changes first.')} />
}

function TextWithoutPlace({ id, draft }: { id: string; draft: DeviceDraft }): ReactNode {
  const { placeOf, showDraft, setIsOpen } = useReviewDrafts()

  function discard(): void {
    storeDeviceDraft(placeOf(id), draft.formId, null)
    showDraft(id, null)
    setIsOpen(id, false)
  }

  return (
    <div className="grid gap-2">
      <BlockingNotice id={id} />
      <TextArea
        scope={id.slice(0, id.lastIndexOf('-'))}
        name={id.slice(id.lastIndexOf('-') + 1)}
        label={t('Your unsaved text')}
        hint={t('Its topic has changed. Copy what you still need.')}
        value={draft.markdown}
        readOnly
      />
      <p>
        <Button variant="secondary" size="small" onClick={discard}>
          {t('Discard changes')}
        </Button>
      </p>
    </div>
  )
}
