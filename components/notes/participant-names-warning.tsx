'use client'

import { type ReactNode, useDeferredValue, useState } from 'react'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { Notice } from '#components/ui/notice.tsx'
import { isolateBidi } from '#domains/mail/render-html-and-text'
import type { BoardPrivacyInfo } from '#domains/notes/board-privacy'
import { namesIn, wholeNamesIn } from '#domains/notes/text/rules-find-person-names'
import { joinWithAnd } from '#lib/text/wording'
import { t } from '#lib/translation/t'
import { useFormData } from './use-form-data.ts'

type Props = {
  record: BoardPrivacyInfo
  typed: FormValues
  /** Called on each form change, with the state of the Chatham House Rule checkbox. */
  onChathamHouseChange: (applies: boolean) => void
}

const caveat = () => t('Our check can miss names, so read the notes yourself too.')

const listOf = (names: readonly string[]) => joinWithAnd(names.map((name) => isolateBidi(name)))

/** Lists participants' names in the notes and in the photos' alt texts. Under the Chatham House Rule, it warns of them. */
export function ParticipantNamesWarning({ record, typed, onChathamHouseChange: onRule }: Props): ReactNode {
  const [applies, setApplies] = useState(
    typed.chathamHouseWas === undefined ? record.chathamHouse : typed.chathamHouse === 'on',
  )
  const [currentText, setText] = useState(`${typed.markdown}\n${typed.photos}`)
  const status = useFormData<HTMLDivElement>(typed, (data) => {
    setText(`${data.get('markdown')}\n${data.get('photos')}`)
    setApplies(data.has('chathamHouse'))
    onRule(data.has('chathamHouse'))
  })
  const text = useDeferredValue(currentText)

  return (
    <div ref={status} role="status" className="empty:hidden">
      {applies ? (
        <ChathamHouseWarning names={namesIn(text, record.names)} />
      ) : (
        <NamesLine names={wholeNamesIn(text, record.names)} />
      )}
    </div>
  )
}

function ChathamHouseWarning({ names }: { names: readonly string[] }): ReactNode {
  if (names.length === 0) return <p className="text-fine text-muted">{caveat()}</p>

  return (
    <Notice silent tone="warning" title={t('These notes may name people who took part.')}>
      <p>
        {t('Look for {names}.', { names: listOf(names) })} {caveat()}
      </p>
    </Notice>
  )
}

function NamesLine({ names }: { names: readonly string[] }): ReactNode {
  if (names.length === 0) return null

  return <p className="text-muted wrap-anywhere">{t('Names in these notes: {names}.', { names: listOf(names) })}</p>
}
