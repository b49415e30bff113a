'use client'

import { Plus } from 'lucide'
import { type ReactNode, type RefObject, useState } from 'react'
import { flushSync } from 'react-dom'
import { useBoard } from '#components/board/live/board-provider.tsx'
import { Button } from '#components/ui/button.tsx'
import { Checkbox, TextArea } from '#components/ui/field.tsx'
import { Icon } from '#components/ui/icon.tsx'
import { t } from '#lib/translation/t'

type DetailsProps = {
  ref: RefObject<HTMLTextAreaElement | null>
  scope: string
  defaultValue: string
  errors: string[]
  isFolded: boolean
}

/** The field for a topic's details, behind "Add details" while it `isFolded`. Once used, it stays open. */
export function TopicDetailsField({ isFolded, ...field }: DetailsProps): ReactNode {
  const [wasOpened, setOpened] = useState(false)
  const isHidden = isFolded && !wasOpened

  function open(): void {
    flushSync(() => setOpened(true))
    field.ref.current?.focus()
  }

  return (
    <>
      {isHidden ? (
        <Button size="small" variant="quiet" onClick={open}>
          <Icon of={Plus} />
          {t('Add details')}
        </Button>
      ) : null}
      <div className="basis-full" hidden={isHidden}>
        <TextArea
          {...field}
          name="details"
          label={t('Details')}
          hint={t('You can use Markdown.')}
          optional
          autoComplete="off"
          rows={2}
          className="topic-details-input"
          onFocus={() => setOpened(true)}
        />
      </div>
    </>
  )
}

type AnonymousProps = { ref: RefObject<HTMLInputElement | null>; scope: string; isChecked: boolean }

/** Left out under the Chatham House Rule, where no topic has a name. */
export function AnonymousCheckbox({ isChecked, ...field }: AnonymousProps): ReactNode {
  if (useBoard(({ view }) => view.settings.chathamHouse)) return null

  const hint = isChecked ? t('Hides only your name, even from moderators.') : null
  return <Checkbox {...field} name="anonymous" label={t('Post anonymously')} hint={hint} />
}
