import type { ReactNode } from 'react'
import { Checkbox, Select } from '#components/ui/field.tsx'
import { type TextKind, textKinds } from '#domains/import/planned-item-types'
import type { ImportOptions } from '#domains/import/schema'
import { formatFileAndLine, type Report, textKindLabels } from '#domains/import/view'
import { compareText } from '#lib/text/unicode'
import { formatLocalDay } from '#lib/time/local-format'
import { cityOfTimeZone } from '#lib/time/zone-cities'
import { t } from '#lib/translation/t'
import { CollapsibleList } from './new-and-skipped-item-lists.tsx'

type Props = { report: Report; options: ImportOptions; onChange: (part: ImportOptions) => void }

/** Fields for the import's questions: date order, time zone and board. Answered ones stay, so they can be changed. */
export function ImportQuestionFields({
  report: { boards },
  options,
  onChange,
  asked,
  zones,
}: Props & { asked: Report['questions']; zones: string[] }): ReactNode {
  const [dates, zone] = ['dates', 'timeZone'].map((name) => asked.find((question) => question.name === name))
  const cities = zones
    .map((value) => ({ value, city: cityOfTimeZone(value) }))
    .sort((a, b) => compareText(a.city, b.city))
  return (
    <>
      {dates ? (
        <Select
          name="dates"
          required
          label={dates.message}
          hint={t('It’s in {file}. Your answer counts for all files.', { file: formatFileAndLine(dates) })}
          value={options.dates ?? ''}
          onChange={({ target }) => onChange({ dates: target.value as ImportOptions['dates'] })}
        >
          <option value="" disabled>
            {t('Choose one')}
          </option>
          <option value="day-first">{t('Day first')}</option>
          <option value="month-first">{t('Month first')}</option>
        </Select>
      ) : null}
      {zone ? (
        <Select
          name="timeZone"
          label={zone.message}
          hint={t('It’s in {file}. Your answer counts for all files.', { file: formatFileAndLine(zone) })}
          value={options.timeZone}
          onChange={({ target }) => onChange({ timeZone: target.value })}
        >
          {cities.map(({ value, city }) => (
            <option key={value} value={value}>
              {value === 'UTC' ? value : `${city} (${value.split('/')[0]})`}
            </option>
          ))}
        </Select>
      ) : null}
      {boards[0] ? (
        <Select
          name="eventId"
          label={t('Which board gets the topics?')}
          value={options.eventId ?? boards[0].id}
          onChange={({ target }) => onChange({ eventId: target.value })}
        >
          {boards
            .toSorted((a, b) => a.date.localeCompare(b.date))
            .map(({ id, title, date }) => (
              <option key={id} value={id}>
                {title}, {formatLocalDay(new Date(date))}
              </option>
            ))}
        </Select>
      ) : null}
    </>
  )
}

/** Fields to correct the import's guesses: each text file's kind, and whether events without a place are online. */
export function DetectedValueOverrideFields({
  report: { files, added },
  options: { as = [], mode },
  onChange,
}: Props): ReactNode {
  if (files.length === 0 && added.event === 0) return null
  const kinds = textKinds.map((kind) => (
    <option key={kind} value={kind}>
      {textKindLabels()[kind]}
    </option>
  ))
  const kindOf = (path: string) => as.findLast((one) => one.path === path)?.kind
  const choose = (path: string, kind: string) =>
    onChange({
      as: [...(path ? as.filter((one) => one.path !== path) : []), ...(kind ? [{ path, kind: kind as TextKind }] : [])],
    })
  return (
    <CollapsibleList title={t('Change a guess')}>
      {added.event > 0 ? (
        <li>
          <Select
            name="mode"
            label={t('Events that don’t say where')}
            value={mode ?? 'in-person'}
            onChange={({ target }) => onChange({ mode: target.value as ImportOptions['mode'] })}
          >
            <option value="in-person">{t('In person')}</option>
            <option value="online">{t('Online')}</option>
          </Select>
        </li>
      ) : null}
      {files.length > 1 ? (
        <li>
          <Select
            name="as"
            label={t('All texts')}
            value={kindOf('') ?? ''}
            onChange={({ target }) => choose('', target.value)}
          >
            <option value="">{t('As we guessed')}</option>
            {kinds}
          </Select>
        </li>
      ) : null}
      {files.map(({ file, as: guess }, at) => (
        <li key={file}>
          <Select
            name={`as-${at}`}
            label={file}
            value={kindOf(file) ?? guess}
            onChange={({ target }) => choose(file, target.value)}
          >
            {kinds}
          </Select>
        </li>
      ))}
    </CollapsibleList>
  )
}

export function ImportOptionCheckboxes({ report, options, onChange }: Props): ReactNode {
  const { added, isExport, canReplaceTexts } = report
  if (isExport) return null
  return (
    <>
      {canReplaceTexts || options.replaceTexts ? (
        <Checkbox
          name="replaceTexts"
          label={t('Replace the site’s own texts')}
          hint={t('Such as its name and its About page. Otherwise we only fill in what’s missing.')}
          checked={options.replaceTexts ?? false}
          onChange={({ target }) => onChange({ replaceTexts: target.checked })}
        />
      ) : null}
      {added.event + added.entry > 0 ? (
        <Checkbox
          name="draft"
          label={t('Import events, notes, and pages as drafts')}
          hint={t('Otherwise they’re published at once, unless their file says it’s private. We send no email.')}
          checked={options.draft ?? false}
          onChange={({ target }) => onChange({ draft: target.checked })}
        />
      ) : null}
    </>
  )
}

/** Asks whether links that the import holds back are public: bookmarks, and links that may be the standing room. */
export function PublicLinkFields({
  report: { rooms, unconfirmedLinkCount },
  options: { publicLinks = false, publicUrls = [] },
  onChange,
}: Props): ReactNode {
  return (
    <>
      {unconfirmedLinkCount > 0 ? (
        <Checkbox
          name="publicLinks"
          label={t('These links are public')}
          hint={t(
            'Bookmarks and tables of links can be personal. Otherwise they wait under Suggestions, where you can approve them by folder.',
          )}
          checked={publicLinks}
          onChange={({ target }) => onChange({ publicLinks: target.checked })}
        />
      ) : null}
      {rooms.length > 0 ? (
        <CollapsibleList title={t('Links that may lead to your call')} count={rooms.length} open={rooms.length <= 2}>
          <li>{t('Only guests will see them. Check those that everyone may see.')}</li>
          {rooms.map(({ url, count }, at) => (
            <li key={url}>
              <Checkbox
                name={`room-${at}`}
                label={url}
                hint={t('It’s near the top of {count, plural, one {{count} note} other {{count} notes}}.', { count })}
                checked={publicUrls.includes(url)}
                onChange={({ target }) =>
                  onChange({
                    publicUrls: target.checked ? [...publicUrls, url] : publicUrls.filter((one) => one !== url),
                  })
                }
              />
            </li>
          ))}
        </CollapsibleList>
      ) : null}
    </>
  )
}

/** Whether links to an old form, board or event page lead to this site, and what happens to each. */
export function OldLinkFields({ report: { hasOldLinks, problems }, options, onChange }: Props): ReactNode {
  if (!hasOldLinks) return null

  const remarks = problems.filter(({ isOldLink }) => isOldLink)

  return (
    <div className="grid gap-2">
      <Checkbox
        name="replaceLinks"
        label={t('Link to this site instead of your old tools')}
        hint={t('Links to your old sign-up form, board, and event pages then lead here.')}
        checked={options.replaceLinks ?? false}
        onChange={({ target }) => onChange({ replaceLinks: target.checked })}
      />
      <CollapsibleList title={t('Links to your old tools')} count={remarks.length} open>
        {remarks.map(({ message }) => (
          <li key={message}>{message}</li>
        ))}
      </CollapsibleList>
    </div>
  )
}
