import type { ReactNode } from 'react'
import { cx } from '#components/ui/cx.ts'
import { Checkbox } from '#components/ui/field.tsx'
import type { NameChoice } from '#domains/events/view'
import type { Draft } from '#lib/http/form-drafts'
import { t } from '#lib/translation/t'

type Props = {
  choice: NameChoice | null
  draft: Draft | null
  /** For a guest who checked the box on the page before. */
  startsChecked?: boolean | undefined
}

/** Asks whether the event's page may name the guest. Once they say yes, it offers to remember that. */
export function ShowNameFields({ choice, draft, startsChecked = false }: Props): ReactNode {
  if (!choice) return null

  // After a refusal, a box that was only left checked follows the present choice, since the rule may have come meanwhile.
  const typed: Draft['values'] | undefined =
    draft?.values.wasNamed && draft.values.named !== 'off' ? { ...draft.values, named: '' } : draft?.values
  const isChecked = (name: keyof NameChoice) => (typed?.[name] ? typed[name] !== 'off' : choice[name] === true)

  return (
    <div className="group/name grid gap-3">
      {choice.named ? <input type="hidden" name="wasNamed" value="on" /> : null}
      {/* Browsers send nothing for an unchecked checkbox, so the hidden fields send "off" instead. */}
      <input type="hidden" name="named" value="off" />
      <Checkbox
        name="named"
        label={t('Show my name on the event’s page')}
        defaultChecked={startsChecked || isChecked('named')}
      />
      {choice.alwaysNamed === null ? null : (
        <div className={cx(!choice.alwaysNamed && 'hidden group-has-[[name=named]:checked]/name:block')}>
          <input type="hidden" name="alwaysNamed" value="off" />
          <Checkbox
            name="alwaysNamed"
            label={t('Show it at future events too')}
            defaultChecked={isChecked('alwaysNamed')}
          />
        </div>
      )}
    </div>
  )
}
