import type { ReactNode } from 'react'
import { seatModes } from '#domains/events/schema'
import { isFull } from '#domains/events/seats-and-waitlist/view'
import { modeNames, type Pools } from '#domains/events/view'
import { t } from '#lib/translation/t'

type Props = { pools: Pools; scope: string; chosen: string | null | undefined; errors?: string[] | undefined }

/** Radio buttons for in person or online, at an event with separate seats. Neither is preselected. */
export function InPersonOrOnlineField({ pools, scope, chosen, errors }: Props): ReactNode {
  return (
    <fieldset className="field" aria-describedby={errors ? `${scope}-mode-error` : undefined}>
      <legend className="field-label">{t('How will you join?')}</legend>
      <div className="mt-2 grid gap-3 @md:grid-cols-2">
        {seatModes.map((mode, at) => {
          // The first radio button gets the field's id without a suffix, since the error summary links to that id.
          const id = at === 0 ? `${scope}-mode` : `${scope}-mode-${mode}`
          const full = isFull(pools[mode])
          return (
            <div key={mode} className="checkbox">
              <input
                type="radio"
                id={id}
                name="mode"
                value={mode}
                required
                defaultChecked={chosen === mode}
                aria-describedby={full ? `${id}-hint` : undefined}
              />
              <div>
                <label htmlFor={id}>{modeNames()[mode]}</label>
                {full ? (
                  <p id={`${id}-hint`} className="field-hint">
                    {t('Full. You’d join the waitlist.')}
                  </p>
                ) : null}
              </div>
            </div>
          )
        })}
      </div>
      {errors ? (
        <p id={`${scope}-mode-error`} className="field-error">
          {errors.join(' ')}
        </p>
      ) : null}
    </fieldset>
  )
}
