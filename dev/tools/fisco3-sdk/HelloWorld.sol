// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.0;

contract HelloWorld {
    string text = "Hello, World!";

    function get() public view returns (string memory) {
        return text;
    }

    function set(string memory next) public {
        text = next;
    }
}
