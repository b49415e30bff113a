/** How sites of the tests are known to the provider of the tests. */
export const oidcClient = { clientId: 'quorum', clientSecret: 'a client secret of the tests' }
