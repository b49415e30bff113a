'use client'

import { type ReactNode, useEffect, useRef } from 'react'
import { Checkbox, Select, TextArea } from '#components/ui/field.tsx'
import { Notice } from '#components/ui/notice.tsx'
import type { Confirmation } from '#lib/events/changes/view'
import type { FormState } from '../../desk/form-state.ts'

/** What follows from a change, and the organizer's choices about it. Part of the form that saves the change. */
export function ConfirmChange({
  confirmation: { changes, effects, readers, place },
  state: { values, failure },
  scope,
  hasReason = false,
}: {
  confirmation: Confirmation
  state: FormState
  scope: string
  /** Whether the form asks for a reason, which takes the place of the note. */
  hasReason?: boolean
}): ReactNode {
  const lines = [...changes, ...effects]
  return (
    <div className="grid gap-5">
      {lines.length > 0 ? (
        <ul className="grid list-disc gap-2 ps-5">
          {lines.map((line) => (
            <li key={line} className="whitespace-pre-line wrap-anywhere">
              {line}
            </li>
          ))}
        </ul>
      ) : null}
      {place ? (
        <Select
          key={values.samePlace}
          scope={scope}
          name="samePlace"
          label={
            <>
              Is <bdi>{place.to}</bdi> the same place as <bdi>{place.from}</bdi>?
            </>
          }
          hint="Only the same place keeps the directions, door code, and photo."
          defaultValue={values.samePlace ?? ''}
          required
        >
          <option value="">Choose</option>
          <option value="no">No, it’s another place</option>
          <option value="yes">Yes, it’s the same</option>
        </Select>
      ) : null}
      {readers ? (
        <>
          {/* Browsers send nothing for a box that is not checked. Of two values, the last one counts. */}
          <input type="hidden" name="emailGuests" value="no" />
          <Checkbox
            scope={scope}
            name="emailGuests"
            value="yes"
            label="Email guests"
            hint={`${readers}. The email also updates calendars.`}
            defaultChecked={values.emailGuests !== 'no'}
          />
          {hasReason ? null : (
            <TextArea
              scope={scope}
              name="note"
              label="Note in the email"
              optional
              rows={2}
              maxLength={1000}
              defaultValue={values.note}
              errors={failure?.fields?.note}
            />
          )}
        </>
      ) : (
        <p className="text-muted">No one needs an email about the change.</p>
      )}
    </div>
  )
}

/**
 * Shows what a form is about to do, in place of saving. Takes the focus, since Enter submits from a field that may be a screen away.
 * @param seen - names what is shown. The action saves once it gets that back, and it is still true.
 */
export function CheckFirst({ title, seen, children }: { title: string; seen: string; children: ReactNode }): ReactNode {
  const box = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (seen) box.current?.focus()
  }, [seen])
  return (
    <div ref={box} tabIndex={-1} className="scroll-my-24 rounded-field">
      <input type="hidden" name="seen" value={seen} readOnly />
      <Notice title={title} first>
        {children}
      </Notice>
    </div>
  )
}
