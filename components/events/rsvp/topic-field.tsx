import type { ReactNode } from 'react'
import { TopicReaders } from '#components/events/topic-readers.tsx'
import { Field, type FieldProps } from '#components/ui/field.tsx'
import { t } from '#lib/translation/t'

type Props = Pick<FieldProps, 'scope' | 'name' | 'errors'> & {
  defaultValue: string | undefined
  /** Stands beside the field, if it has a form of its own. */
  button?: ReactNode
}

/** Asks a new guest for a topic. */
export function TopicField({ defaultValue, button, ...field }: Props): ReactNode {
  const hint = (
    <>
      <TopicReaders /> {t('The board may show your name.')}
    </>
  )

  return (
    <Field {...field} label={t('What should we talk about?')} optional hint={hint}>
      {(control) => (
        <div className="flex flex-wrap items-center gap-2">
          <input dir="auto" defaultValue={defaultValue} {...control} className="input min-w-0 flex-[1_1_10rem]" />
          {button}
        </div>
      )}
    </Field>
  )
}
