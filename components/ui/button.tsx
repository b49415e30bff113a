import type { ComponentProps, ReactNode } from 'react'
import { type ButtonStyle, buttonClass } from './button-class.ts'
import { cx } from './cx.ts'
import { Link } from './link.tsx'
import { LinkProgress } from './nav-link.tsx'

type LinkProps = Pick<
  ComponentProps<'a'>,
  'className' | 'children' | 'id' | 'rel' | 'target' | 'aria-label' | 'aria-describedby'
> & {
  href: string
  plain?: boolean
}

export function Button({
  variant,
  size,
  wide,
  className,
  type = 'button',
  ...rest
}: ButtonStyle & ComponentProps<'button'>): ReactNode {
  return <button type={type} className={cx(buttonClass({ variant, size, wide }), className)} {...rest} />
}

/** A link styled as a button. Set `plain` for files, other sites and route handlers, which need a full page load. */
export function ButtonLink({
  variant,
  size,
  wide,
  className,
  href,
  plain = false,
  children,
  ...rest
}: ButtonStyle & LinkProps): ReactNode {
  const classes = cx(buttonClass({ variant, size, wide }), className)
  if (plain)
    return (
      <a href={href} className={classes} {...rest}>
        {children}
      </a>
    )
  return (
    <Link href={href} className={classes} {...rest}>
      {children}
      <LinkProgress />
    </Link>
  )
}
