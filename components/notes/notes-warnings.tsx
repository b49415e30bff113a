import type { ReactNode } from 'react'
import type { FormValues } from '#components/ui/form/form-state.ts'
import { Notice } from '#components/ui/notice.tsx'
import type { BoardPrivacyInfo } from '#domains/notes/board-privacy'
import { namesIn, wholeNamesIn } from '#domains/notes/text/rules-find-person-names'
import { findPrivateDetails } from '#domains/notes/text/rules-find-private-details'
import { isolateBidi } from '#lib/text/unicode'
import { joinWithAnd } from '#lib/text/wording'
import { t } from '#lib/translation/t'

// What readers perhaps shouldn't see. The review checks the saved notes, and the editor what is typed.

export function QuoteList({ label, quotes }: { label?: string; quotes: readonly string[] }): ReactNode {
  if (quotes.length === 0) return null

  return (
    <div>
      {label}
      <ul className="list-disc pl-5">
        {quotes.map((quote) => (
          <li key={quote} dir="auto" className="wrap-anywhere">
            {quote}
          </li>
        ))}
      </ul>
    </div>
  )
}

export function HiddenQuotesWarning({ quotes }: { quotes: readonly string[] }): ReactNode {
  if (quotes.length === 0) return null

  return (
    <Notice tone="warning" title={t('These notes mention something that was hidden, changed or taken back:')}>
      <QuoteList quotes={quotes} />
    </Notice>
  )
}

type Props = {
  /** The notes, as their form has them. */
  values: FormValues
  /** Null for note-takers, who aren't told the participants' names. */
  record: BoardPrivacyInfo | null
}

function findNamesAndDetails({ values: { markdown, photos, slidesUrl }, record }: Props) {
  const findNames = record?.chathamHouse ? namesIn : wholeNamesIn

  return {
    names: record ? findNames(`${markdown}\n${photos}`, record.names) : [],
    ...findPrivateDetails([markdown, photos, slidesUrl].join('\n'), record?.callUrls ?? []),
  }
}

export function NamesAndDetailsWarnings(props: Props): ReactNode {
  const { names, callLinks, emails } = findNamesAndDetails(props)

  return (
    <>
      {props.record ? <NamesWarning names={names} record={props.record} /> : null}
      <PrivateDetailsWarning callLinks={callLinks} emails={emails} />
    </>
  )
}

/** How many things `NamesAndDetailsWarnings` warns of. Outside the Chatham House Rule, it only lists names. */
export function countPrivacyWarnings(props: Props): number {
  const { names, callLinks, emails } = findNamesAndDetails(props)
  return (props.record?.chathamHouse ? names.length : 0) + callLinks.length + emails.length
}

const caveat = () => t('Our check can miss names, so read the notes yourself too.')

const listOf = (names: readonly string[]) => joinWithAnd(names.map((name) => isolateBidi(name)))

/** Lists participants' names. Under the Chatham House Rule, it warns of them. */
function NamesWarning({ names, record }: { names: readonly string[]; record: BoardPrivacyInfo }): ReactNode {
  if (names.length === 0) return record.chathamHouse ? <p className="text-muted">{caveat()}</p> : null

  if (!record.chathamHouse)
    return <p className="text-muted wrap-anywhere">{t('Names in these notes: {names}.', { names: listOf(names) })}</p>

  return (
    <Notice silent tone="warning" title={t('These notes may name people who took part.')}>
      <p className="wrap-anywhere">
        {t('Look for {names}.', { names: listOf(names) })} {caveat()}
      </p>
    </Notice>
  )
}

const maxListed = 5

function PrivateDetailsWarning({ callLinks, emails }: Record<'callLinks' | 'emails', readonly string[]>): ReactNode {
  const groups = [
    { label: t('Readers could join your call:'), found: callLinks },
    { label: t('Readers would see these email addresses:'), found: emails },
  ].filter(({ found }) => found.length > 0)
  if (groups.length === 0) return null

  return (
    <Notice silent tone="warning">
      {groups.map(({ label, found }) => (
        <p key={label} className="wrap-anywhere">
          <span className="font-semibold">{label}</span> {found.slice(0, maxListed).join(', ')}
          {found.length > maxListed ? ` ${t('and {count} more', { count: found.length - maxListed })}` : null}
        </p>
      ))}
    </Notice>
  )
}
